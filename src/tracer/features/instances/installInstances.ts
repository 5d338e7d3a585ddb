// Connects the probes and hooks of `--instances` to the stack of calls. See docs/decisions/0041-instances-as-nodes.md.

import { decodeFunctionFacts, type FunctionFacts, functionTraits } from '../../../model/source/instanceProbes.ts';
import { aggregateModes } from '../../../model/vocabulary.ts';
import { guarded } from '../../base/guard.ts';
import { dataProperty } from '../../base/properties.ts';
import { type Feature, shared, type Tracer } from '../../sources/feature.ts';
import { namesOf } from '../messages/names/naming.ts';
import type { Probes } from '../probes/probes.ts';
import { evaluate, type Operand } from '../sharedState/operands.ts';
import { AsyncWork } from './asyncWork.ts';
import { CallStack } from './callStack.ts';
import { someField } from './contents.ts';
import type { Frame } from './frame.ts';
import { withHolding } from './holdMessages.ts';
import { enqueue, noteLiteral, see, seeAll, take } from './messageFlow.ts';
import { createParts } from './parts.ts';
import { followChunks } from './streams.ts';

const part = 'instances';

/** Undefined without `--instances`. `top.node` is the node for which the thread is running. */
export const callStackOf: (tracer: Tracer) => CallStack | undefined = shared((tracer) => {
  const { instances } = tracer.contract;
  const names = instances && namesOf(tracer);
  return instances && names && new CallStack(createParts(tracer.recorder, names, instances));
});

const asyncWorkOf: (tracer: Tracer) => AsyncWork | undefined = shared((tracer) => {
  const stack = callStackOf(tracer);
  return stack && followWork(stack, tracer);
});

export const instanceHandles: Feature = {
  name: part,
  level: 'full',
  start(tracer) {
    const stack = callStackOf(tracer);
    return (
      stack && {
        ...asyncWorkOf(tracer)!.handles.listeners(),
        ...followChunks(stack),
      }
    );
  },
};

/** Adds the probes `n`, and lets the frame of an async function leave the stack while its task is suspended. */
export function withInstances(probes: Probes, tracer: Tracer): Probes {
  const stack = callStackOf(tracer);
  if (stack === undefined) return probes;
  const work = asyncWorkOf(tracer)!;
  const frames = new Map<number, Frame>();
  const start = (task: number): number => {
    const { top } = stack;
    if (!top.has(functionTraits.isAsync) || top.task !== 0) return task;
    top.task = task;
    frames.set(task, top);
    return task;
  };
  const suspend = (frame: Frame | undefined): void => frame && stack.suspend(frame);
  const resume = (frame: Frame | undefined, value: unknown): void => frame && stack.resume(frame, value, frame.callSite);
  const suspending =
    (probe: Probes['s']): Probes['s'] =>
    (task, site, value) => {
      guarded(part, suspend, frames.get(task));
      return probe(task, site, value);
    };
  const resuming =
    (probe: Probes['r']): Probes['r'] =>
    (task, value) => {
      probe(task, value);
      guarded(part, resume, frames.get(task), value);
      return value;
    };
  return {
    ...probes,
    ...{ s: suspending(probes.s), w: suspending(probes.w), f: suspending(probes.f) },
    ...{ r: resuming(probes.r), q: resuming(probes.q), y: resuming(probes.y) },
    e: (site) => start(probes.e(site)),
    b: (site) => start(probes.b(site)),
    p(site, mode, members) {
      if (aggregateModes[mode] === 'all' || aggregateModes[mode] === 'allSettled') guarded(part, () => work.aggregating(members));
      return probes.p(site, mode, members);
    },
    a(promise) {
      guarded(part, () => work.aggregated(promise));
      return probes.a(promise);
    },
    n: Object.freeze({ ...withHolding(createFrameProbes(stack, frames), stack, tracer), ...createPassingProbes(stack) }),
  };
}

function followWork(stack: CallStack, { resources, promises, recorder }: Tracer): AsyncWork {
  const work = new AsyncWork(stack);
  const [created, derived, settled] = [work.resourceCreated.bind(work), work.promiseCreated.bind(work), work.promiseSettled.bind(work)];
  const [begin, end] = [work.begin.bind(work), work.end.bind(work)];
  const callbacks = { before: (resource: object) => guarded(part, begin, resource, recorder.clock.time), after: () => guarded(part, end) };
  resources.follower = {
    ...callbacks,
    init: (resource, type, site, id, trigger) => guarded(part, created, resource, type, site, id, trigger),
  };
  promises.follower = {
    ...callbacks,
    init: (promise, parent) => guarded(part, derived, promise, parent, recorder.creationSite),
    settled: (promise) => guarded(part, settled, promise),
  };
  return work;
}

/** See transform/instances/frameProbes.ts. */
function createFrameProbes(stack: CallStack, frames: Map<number, Frame>): object {
  const known: FunctionFacts[] = [];
  const [enter, leave] = [stack.enter.bind(stack), stack.leave.bind(stack)];
  const bind = (self: unknown): void => {
    const { top, parts } = stack;
    top.constructs = undefined;
    if (top.owner !== undefined) parts.owners.bind(self, top.owner);
  };
  return {
    e(site: number, facts: string, outer: Frame | null, self: unknown, values: unknown[], target?: object): Frame {
      known[site] ??= decodeFunctionFacts(facts);
      const frame = stack.push(site, known[site]);
      guarded(part, enter, frame, outer, self, values, target);
      return frame;
    },
    r(frame: Frame, result: unknown): unknown {
      frame.result = result;
      return result;
    },
    x(frame: Frame): void {
      if (frame.task !== 0) frames.delete(frame.task);
      guarded(part, leave, frame);
    },
    N: (_site: number, name: string, made: Operand): void => guarded(part, () => stack.parts.owners.noteHolder(name, evaluate(made))),
    b(self: unknown): unknown {
      guarded(part, bind, self);
      return self;
    },
  };
}

/** See transform/instances/passingProbes.ts. Each has a site, by which `toString` finds the source of a function. */
function createPassingProbes(stack: CallStack): object {
  const { parts } = stack;
  const call = stack.call.bind(stack);
  const seeValues = (site: number, values: readonly unknown[], list?: Operand, isPattern?: boolean): void =>
    seeAll(stack.top, site, values, parts, list, isPattern);
  // Each value of `queue.push(...list)` is seen as in a loop.
  const noteSpread = (site: number, operand: Operand, traits: number, queue?: Operand): void => {
    const [{ top }, list] = [stack, evaluate(operand)];
    call(site, traits, list);
    if (queue === undefined) return;
    someField(list, (value) => {
      see(top, value, site, parts, list);
      enqueue(top, value, evaluate(queue), parts);
    });
    seeValues(site, []);
  };
  const peek = (site: number, operand: Operand, isLast: boolean): void => {
    const queue = evaluate(operand);
    const length = dataProperty(queue, 'length');
    if (typeof length === 'number') take(stack.top, dataProperty(queue, isLast ? length - 1 : 0), site, operand, parts);
  };
  return {
    a(site: number, traits: number, value?: unknown, callee?: string): unknown {
      guarded(part, call, site, traits, value, callee);
      return value;
    },
    A(site: number, traits: number, queue: Operand, value: unknown, callee?: string): unknown {
      guarded(part, call, site, traits, value, callee, queue);
      return value;
    },
    c: (_: undefined, result: unknown): unknown => result,
    t(_: undefined, queue: Operand, value: unknown): unknown {
      guarded(part, take, stack.top, value, stack.top.callSite, queue, parts);
      return value;
    },
    i(site: number, entry: unknown): unknown {
      if (stack.top.owner === undefined) guarded(part, seeValues, site, [entry]);
      return entry;
    },
    m(_site: number, value: unknown): unknown {
      guarded(part, noteLiteral, stack.top, value, parts);
      return value;
    },
    k(_site: number, key: string, name: string, value: unknown): unknown {
      if (typeof value === 'number') guarded(part, () => parts.callNames.noteConstant(key, name, value));
      return value;
    },
    p: (site: number, operand: Operand, isLast: boolean): void => guarded(part, peek, site, operand, isLast),
    S: (site: number, operand: Operand, traits: number = 0, queue?: Operand): void =>
      guarded(part, noteSpread, site, operand, traits, queue),
    v: (site: number, values: readonly unknown[], list?: Operand, isPattern?: boolean): void =>
      guarded(part, seeValues, site, values, list, isPattern),
  };
}
