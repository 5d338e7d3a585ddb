// Reads the trials of `explore --duplicate` from a trace: the three copies of each request, with their statements.

import { entryOf } from '../../model/entryOf.ts';
import type { Observation } from '../../model/facts/observations.ts';
import { type CopyName, copyNames, type TrialStep } from '../../model/schedule/trials.ts';
import type { SpanIndex } from '../../model/trace/indexes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { findArrivedRequest } from '../activities/arrivedRequest.ts';
import type { CalledAccess } from '../databases/races/callers.ts';
import { unitsOf } from '../databases/races/units.ts';
import { observationsOf } from '../observations.ts';
import { oncePerTrace } from '../oncePerTrace.ts';

export interface Copy {
  /** Its own request first, and then those that it has sent to other servers of the run. Empty if it has no record. */
  readonly requests: readonly SpanIndex[];
  /** 0 without an answer. */
  readonly status: number;
  /** Those of all its requests, in the order of sending. */
  readonly accesses: readonly CalledAccess[];
  /** How many requests that may write it has sent. */
  readonly callCount: number;
}

export interface Trial extends Readonly<Record<CopyName, Copy>> {
  readonly steps: ReadonlySet<TrialStep>;
  readonly startNs: number;
  readonly endNs: number;
}

export const onlyRacesNote = 'Requests were repeated, so the results of tests mean nothing in this run, and only races were looked for.';

type Step = Observation<'trialStep'>;

export const trialsOf: (trace: Trace) => readonly Trial[] = oncePerTrace((trace) => {
  const steps = observationsOf(trace, 'trialStep').filter(({ trial }) => trial !== '');
  if (steps.length === 0) return [];
  const accesses = Map.groupBy(unitsOf(trace).accesses, ({ request }) => request);

  const readCopy = (own: readonly Step[]): Copy => {
    const arrivals = (kind: TrialStep): readonly SpanIndex[] =>
      own.filter(({ step }) => step === kind).flatMap((step) => requestOf(trace, step) ?? []);
    const [request] = arrivals('copy');
    const requests = request === undefined ? [] : [request, ...arrivals('nested')];
    return {
      requests,
      status: request === undefined ? 0 : trace.spans.status[request],
      accesses: requests.flatMap((each) => accesses.get(each) ?? []).sort((a, b) => a.sentNs - b.sentNs),
      callCount: own.filter(({ step }) => step === 'called').length,
    };
  };
  return Array.from(Map.groupBy(steps, ({ trial }) => trial).values(), (own) => {
    const [first, second, repetition] = copyNames.map((name) => readCopy(own.filter(({ copy }) => copy === name)));
    const times = own.map(({ timeNs }) => timeNs).sort((a, b) => a - b);
    return { first, second, repetition, steps: new Set(own.map(({ step }) => step)), startNs: times[0], endNs: times.at(-1)! };
  });
});

/** Undefined if the step is about no request, or that request has no activity. */
export function requestOf(trace: Trace, { task, requestNs, timeNs }: Step): SpanIndex | undefined {
  const request = requestNs === 0 ? -1 : findArrivedRequest(trace, trace.tasks.thread[task], requestNs);
  return request >= 0 && trace.spans.startNs.at(request) <= timeNs ? request : undefined;
}

export function routeOf({ strings, spans }: Trace, { first }: Trial): string {
  return strings[spans.name[first.requests[0]]];
}

export function copiesOf(trial: Trial): readonly Copy[] {
  return copyNames.map((name) => trial[name]);
}

export const trialsByRequest: (trace: Trace) => ReadonlyMap<SpanIndex, Trial> = oncePerTrace(
  (trace) => new Map(trialsOf(trace).flatMap((trial) => copiesOf(trial).flatMap(({ requests }) => requests.map((each) => [each, trial])))),
);

const byStatementOf = new WeakMap<Copy, ReadonlyMap<string, readonly CalledAccess[]>>();

/** The accesses of a copy that have the same statement as a given one, whatever their values. */
export function alikeIn(copy: Copy, access: CalledAccess): readonly CalledAccess[] {
  return entryOf(byStatementOf, copy, () => Map.groupBy(copy.accesses, statementOf)).get(statementOf(access)) ?? [];
}

/** The access that another copy has made at the same point of its work. */
export function twinOf(access: CalledAccess, own: Copy, other: Copy): CalledAccess | undefined {
  return alikeIn(other, access)[alikeIn(own, access).indexOf(access)];
}

function statementOf({ table, content }: CalledAccess): string {
  return `${table} ${content.shape}`;
}
