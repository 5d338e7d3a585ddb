// Connects the probes and hooks of `--instances` to the stack of calls. See the README of this folder.

import { decodeFunctionFacts, type FunctionFacts, functionTraits } from '../../../model/source/instanceProbes.ts';
import { aggregateModes } from '../../../model/vocabulary.ts';
import { guarded } from '../../base/guard.ts';
import { dataProperty } from '../../base/properties.ts';
import { type Feature, shared, type Tracer } from '../../sources/feature.ts';
import { namesOf } from '../messages/names/naming.ts';
import type { Probes } from '../probes/probes.ts';
import { evaluate, type Operand } from '../sharedState/operands.ts';
import { followWork, noteMembers, outcomesOf } from './asyncWork.ts';
import { type CallStack, call, enter, leave, resume, spread, suspend } from './callStack.ts';
import { Frame, noFacts } from './frame.ts';
import { followHandles } from './handleOwners.ts';
import { withHolding } from './holdMessages.ts';
import { noteLiteral, seeAll, take } from './messageFlow.ts';
import { createParts } from './parts.ts';
import { followChunks } from './streams.ts';

const part = 'instances';

/** Undefined without `--instances`. `top.node` is the node for which the thread is running. */
export const callStackOf: (tracer: Tracer) => CallStack | undefined = shared((tracer) => {
  const { instances } = tracer.contract;
  const names = instances && namesOf(tracer);
  if (!instances || !names) return undefined;
  const stack = { top: new Frame(0, noFacts, undefined), parts: createParts(tracer, names, instances) };
  followWork(stack, tracer);
  return stack;
});

export const instanceHandles: Feature = {
  name: part,
  level: 'full',
  start(tracer) {
    const stack = callStackOf(tracer);
    return stack && { ...followHandles(stack), ...followChunks(stack) };
  },
};

/** Adds the probes `n`, and lets the frame of an async function leave the stack while its task is suspended. */
export function withInstances(probes: Probes, tracer: Tracer): Probes {
  const stack = callStackOf(tracer);
  if (stack === undefined) return probes;
  const frames = new Map<number, Frame>();
  let members: ReturnType<typeof outcomesOf> | undefined;
  const start = (task: number): number => {
    if (stack.top.has(functionTraits.isAsync) && stack.top.task === 0) frames.set(task, Object.assign(stack.top, { task }));
    return task;
  };
  const suspending =
    (probe: Probes['s']): Probes['s'] =>
    (task, site, value) => {
      guarded(part, suspend, stack, frames.get(task));
      return probe(task, site, value);
    };
  const resuming =
    (probe: Probes['r']): Probes['r'] =>
    (task, value) => {
      probe(task, value);
      guarded(part, resume, stack, frames.get(task), value);
      return value;
    };
  return {
    ...probes,
    ...{ s: suspending(probes.s), w: suspending(probes.w), f: suspending(probes.f) },
    ...{ r: resuming(probes.r), q: resuming(probes.q), y: resuming(probes.y) },
    e: (site) => start(probes.e(site)),
    b: (site) => start(probes.b(site)),
    p(site, mode, promises) {
      members = aggregateModes[mode] === 'all' || aggregateModes[mode] === 'allSettled' ? guarded(part, outcomesOf, promises) : undefined;
      return probes.p(site, mode, promises);
    },
    a(promise) {
      members = void guarded(part, noteMembers, promise, members);
      return probes.a(promise);
    },
    n: Object.freeze({ ...withHolding(createFrameProbes(stack, frames), stack, tracer), ...createPassingProbes(stack) }),
  };
}

/** The result of a probe around an expression, whatever its work has returned. */
const then = (_work: unknown, value: unknown): unknown => value;

/** See transform/instances/frameProbes.ts. */
function createFrameProbes(stack: CallStack, frames: Map<number, Frame>): object {
  const known: FunctionFacts[] = [];
  const bind = (self: unknown, top: Frame): void => {
    top.constructs = undefined;
    if (top.owner !== undefined) stack.parts.owners.bind(self, top.owner);
  };
  return {
    e(site: number, facts: string, outer: Frame | null, self: unknown, values: unknown[], target?: object): Frame {
      known[site] ??= decodeFunctionFacts(facts);
      stack.top = new Frame(site, known[site], stack.top);
      guarded(part, enter, stack, outer, self, values, target);
      return stack.top;
    },
    /** Appends the items of a rest parameter to the other values. */
    R(values: unknown[], rest: readonly unknown[]): unknown[] {
      for (let at = 0; at < rest.length; at++) values[values.length] = rest[at];
      return values;
    },
    r(frame: Frame, result: unknown): unknown {
      frame.result = result;
      return result;
    },
    x(frame: Frame): void {
      if (frame.task !== 0) frames.delete(frame.task);
      guarded(part, leave, stack, frame);
    },
    N: (_site: number, name: string, made: Operand): void => guarded(part, () => stack.parts.owners.noteHolder(name, evaluate(made))),
    b: (self: unknown) => then(guarded(part, bind, self, stack.top), self),
  };
}

/** See transform/instances/passingProbes.ts. Each has a site, by which `toString` finds the source of a function. */
function createPassingProbes(stack: CallStack): object {
  const { parts } = stack;
  const pass = call.bind(undefined, stack);
  const see = (site: number, values: unknown[], list?: Operand, isPattern?: boolean): void =>
    guarded(part, () => seeAll(stack.top, site, values, parts, list, isPattern));
  const peek = (site: number, queue: Operand, isLast: boolean): void => {
    const length = dataProperty(evaluate(queue), 'length');
    if (typeof length === 'number') take(stack.top, dataProperty(evaluate(queue), isLast ? length - 1 : 0), site, queue, parts);
  };
  const noteConstant = parts.callNames.noteConstant.bind(parts.callNames);
  return {
    a: (site: number, traits: number, value: unknown, callee?: string) => then(guarded(part, pass, site, traits, value, callee), value),
    A: (site: number, traits: number, queue: Operand, value: unknown, callee?: string) =>
      then(guarded(part, pass, site, traits, value, callee, queue), value),
    c: then,
    t: (_: undefined, queue: Operand, value: unknown) =>
      then(guarded(part, take, stack.top, value, stack.top.callSite, queue, parts), value),
    i: (site: number, entry: unknown) => then(stack.top.owner ?? see(site, [entry]), entry),
    m: (_site: number, value: unknown) => then(guarded(part, noteLiteral, stack.top, value, parts), value),
    k: (_site: number, key: string, name: string, value: unknown) => then(guarded(part, noteConstant, key, name, value), value),
    p: (site: number, queue: Operand, isLast: boolean) => guarded(part, peek, site, queue, isLast),
    S: (site: number, list: Operand, traits: number = 0, queue?: Operand) => guarded(part, spread, stack, site, traits, list, queue),
    v: see,
  };
}
