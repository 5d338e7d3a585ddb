// Answers the probes of `--instances` in the first run of `--instances auto`.

import { decodeFunctionFacts, type FunctionFacts, functionTraits } from '../../../model/source/instanceProbes.ts';
import { guarded } from '../../base/guard.ts';
import { dataProperty } from '../../base/properties.ts';
import type { Tracer } from '../../sources/feature.ts';
import { isData } from '../instances/contents.ts';
import type { Probes } from '../probes/probes.ts';
import { evaluate, type Operand, peek } from '../sharedState/operands.ts';
import { includeImportedPackages } from './importedPackages.ts';
import { type Call, SurveyStack } from './surveyStack.ts';
import { VisitLog } from './visits.ts';

type Attempt = (work: () => void) => void;

export function withSurvey(probes: Probes, { contract, recorder }: Tracer): Probes {
  if (!contract.isSurvey) return probes;
  const log = new VisitLog(recorder);
  const stack = new SurveyStack(log, includeImportedPackages(contract.includedPaths ?? []));
  let isBusy = false;
  // The program can have replaced a built-in that the survey uses by a function with probes.
  const attempt: Attempt = (work) => {
    if (isBusy || log.isFull) return;
    isBusy = true;
    guarded('instances', work);
    isBusy = false;
  };
  const n = Object.freeze({ ...createFrameProbes(stack, attempt), ...createPassingProbes(stack, attempt) });
  return { ...probes, ...followAwaits(probes, stack, attempt), n };
}

function followAwaits(probes: Probes, stack: SurveyStack, attempt: Attempt): Partial<Probes> {
  const suspended = new Map<number, Call>();
  const suspending =
    (probe: Probes['s']): Probes['s'] =>
    (task, site, value) => {
      const { top } = stack;
      if (top.facts.traits & functionTraits.isAsync) {
        suspended.set(task, top);
        [stack.top, top.caller] = [top.caller ?? top, undefined];
      }
      return probe(task, site, value);
    };
  const resuming =
    (probe: Probes['r']): Probes['r'] =>
    (task, value) => {
      const call = suspended.get(task);
      if (suspended.delete(task)) attempt(() => stack.resume(call!, value));
      return probe(task, value);
    };
  const { s, w, f, r, q, y } = probes;
  return { s: suspending(s), w: suspending(w), f: suspending(f), r: resuming(r), q: resuming(q), y: resuming(y) };
}

/** See transform/instances/frameProbes.ts. */
function createFrameProbes(stack: SurveyStack, attempt: Attempt): object {
  const known: FunctionFacts[] = [];
  return {
    e(site: number, facts: string, outer: Call | null, self: unknown, values: unknown[], target?: object): Call {
      known[site] ??= decodeFunctionFacts(facts);
      const call = { site, facts: known[site], caller: stack.top, visit: stack.top.visit };
      stack.top = call;
      attempt(() => stack.enter(call, outer, self, values, target));
      return call;
    },
    x(call: Call): void {
      [stack.top, call.caller] = [call.caller ?? stack.top, undefined];
    },
    b(self: unknown): unknown {
      attempt(() => stack.bind(self));
      return self;
    },
    N(_site: number, name: string, operand: Operand): void {
      const prototype = peek(evaluate(operand), 'prototype');
      if (!isData(prototype)) return;
      stack.holders.set(prototype, name);
      stack.lastMakers.set(prototype, stack.top.visit);
    },
  };
}

/** See transform/instances/passingProbes.ts. */
function createPassingProbes(stack: SurveyStack, attempt: Attempt): object {
  const pass = (value: unknown): unknown => {
    if (isData(value)) attempt(() => stack.pass(value));
    return value;
  };
  const take = (value: unknown): unknown => {
    if (isData(value)) attempt(() => stack.take([value]));
    return value;
  };
  return {
    r(call: Call, result: unknown): unknown {
      attempt(() => stack.answer(call, result));
      return pass(result);
    },
    a(site: number, _traits: number, value?: unknown): unknown {
      if (stack.top.candidate !== undefined) stack.top.callSite = site;
      return pass(value);
    },
    A: (_site: number, _traits: number, _queue: Operand, value: unknown) => pass(value),
    S: (_site: number, operand: Operand) => void pass(evaluate(operand)),
    m: (_site: number, value: unknown) => pass(value),
    t: (_: undefined, _queue: Operand, value: unknown) => take(value),
    i: (_site: number, entry: unknown) => take(entry),
    p: (_site: number, queue: Operand) => void take(dataProperty(evaluate(queue), 0)),
    v: (_site: number, values: readonly unknown[]) => attempt(() => stack.take(values)),
    c: (_: undefined, result: unknown) => result,
    k: (_site: number, _key: string, _name: string, value: unknown) => value,
  };
}
