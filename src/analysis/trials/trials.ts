// Reads the trials of `explore --duplicate` from a trace: the three copies of each request, with their statements.

import { countBefore } from '../../model/columns/binarySearch.ts';
import { entryOf } from '../../model/entryOf.ts';
import type { Observation } from '../../model/facts/observations.ts';
import { type CopyName, copyNames, type TrialStep, trialEndings } from '../../model/schedule/trials.ts';
import type { SpanIndex, ThreadIndex } from '../../model/trace/indexes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { findArrivedRequest } from '../activities/arrivedRequest.ts';
import { hasFailedBehindStatus, refusalOf, requestedOperationsOf } from '../activities/operations.ts';
import { hasChanged, hasWritten, type RowAccess } from '../databases/rowAccesses.ts';
import { observationsOf } from '../observations.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { findCopyAccesses, statementOf } from './copyAccesses.ts';
import { type CopyEffect, listCopyEffects } from './copyEffects.ts';

export interface Copy {
  /** Its own request first, and then those that it has sent to other servers of the run. Empty if it has no record. */
  readonly requests: readonly SpanIndex[];
  /** 0 without an answer. An operation that has failed counts as 500, and one that was refused as 400. */
  readonly status: number;
  /** The one that it has really got. */
  readonly sentStatus: number;
  /** Those of all its requests, in the order of sending. */
  readonly accesses: readonly RowAccess[];
  /** Those of them that have had an effect. */
  readonly changes: readonly RowAccess[];
  /** What else it has done to the outside. */
  readonly effects: readonly CopyEffect[];
}

export interface Trial extends Readonly<Record<CopyName, Copy>> {
  readonly steps: ReadonlySet<TrialStep>;
  readonly threads: ReadonlySet<ThreadIndex>;
  readonly startNs: number;
  readonly endNs: number;
  /** The accesses whose request is unknown, and that are presumed to belong to a copy. */
  readonly presumed: ReadonlySet<RowAccess>;
}

export const onlyRacesNote = 'Requests were repeated, so the results of tests mean nothing in this run, and only races were looked for.';

type Step = Observation<'trialStep'>;

/** Of the changes of a copy, only so many are compared. */
const maxChanges = 64;

/** In the order of their starts. */
export const trialsOf: (trace: Trace) => readonly Trial[] = oncePerTrace((trace) => {
  const steps = observationsOf(trace, 'trialStep').filter(({ trial }) => trial !== '');
  const copied = [...Map.groupBy(steps, ({ trial }) => trial).values()].filter((own) => !own.some(({ step }) => step === 'query'));
  const trials = copied.map((own) => readTrial(trace, own));
  return trials.sort((a, b) => a.startNs - b.startNs);
});

function readTrial(trace: Trace, steps: readonly Step[]): Trial {
  const stepsOf = (name: CopyName, kind: TrialStep): readonly Step[] => steps.filter(({ copy, step }) => copy === name && step === kind);
  const requests = copyNames.map((name) => {
    const [own, nested] = (['copy', 'nested'] as const).map((kind) => stepsOf(name, kind).flatMap((step) => requestOf(trace, step) ?? []));
    return own.length === 0 ? [] : [own[0], ...nested];
  });
  const threads = new Set(requests.flat().map((request) => trace.spans.thread[request]));
  const startNs = steps.reduce((first, { timeNs }) => Math.min(first, timeNs), Infinity);
  const endNs = steps.find(({ step }) => trialEndings.includes(step))?.timeNs ?? Infinity;
  const { byCopy, presumed } = findCopyAccesses(trace, requests, threads, endNs);

  // A test can wrap its requests in a transaction that it rolls back. Within it, they see each other's writes.
  const blocks = byCopy.map((accesses) => new Set(accesses.map(({ session }) => session.block)));
  const isInSharedBlock = ({ session: { block } }: RowAccess): boolean =>
    block !== undefined && blocks.filter((each) => each.has(block)).length > 1;
  const hasEffect = (access: RowAccess): boolean => hasChanged(access) || (hasWritten(access) && isInSharedBlock(access));

  const [first, second, repetition] = copyNames.map((name, at) => ({
    requests: requests[at],
    status: requests[at].length === 0 ? 0 : effectiveStatusOf(trace, requests[at][0]),
    sentStatus: requests[at].length === 0 ? 0 : trace.spans.status[requests[at][0]],
    accesses: byCopy[at],
    changes: byCopy[at].filter(hasEffect).slice(0, maxChanges),
    effects: listCopyEffects(
      trace,
      steps.filter(({ copy }) => copy === name),
      requests[at],
    ),
  }));
  return { first, second, repetition, steps: new Set(steps.map(({ step }) => step)), threads, startNs, endNs, presumed };
}

function effectiveStatusOf(trace: Trace, request: SpanIndex): number {
  if (hasFailedBehindStatus(trace, request)) return 500;
  const status = trace.spans.status[request];
  const isRefused = requestedOperationsOf(trace, request).some((operation) => refusalOf(trace, operation) !== '');
  return isRefused && status > 0 && status < 400 ? 400 : status;
}

/** Undefined if the step is about no request, or that request has no activity. */
export function requestOf(trace: Trace, { task, requestNs, timeNs }: Step): SpanIndex | undefined {
  const request = requestNs === 0 ? -1 : findArrivedRequest(trace, trace.tasks.thread[task], requestNs);
  return request >= 0 && trace.spans.startNs.at(request) <= timeNs ? request : undefined;
}

export function routeOf({ strings, spans }: Trace, { first }: Trial): string {
  return strings[spans.name[first.requests[0]]] ?? '';
}

export function copiesOf(trial: Trial): readonly Copy[] {
  return copyNames.map((name) => trial[name]);
}

export function rivalOf({ first, second }: Trial, copy: Copy): Copy {
  return copy === first ? second : first;
}

export const trialsByRequest: (trace: Trace) => ReadonlyMap<SpanIndex, Trial> = oncePerTrace(
  (trace) => new Map(trialsOf(trace).flatMap((trial) => copiesOf(trial).flatMap(({ requests }) => requests.map((each) => [each, trial])))),
);

/** A thread runs one trial at a time. */
export function trialAt(trace: Trace, thread: ThreadIndex, atNs: number): Trial | undefined {
  const own = trialsByThread(trace).get(thread) ?? [];
  const trial = own[countBefore(own.length, (at) => own[at].startNs <= atNs) - 1];
  return trial !== undefined && atNs <= trial.endNs ? trial : undefined;
}

const trialsByThread = oncePerTrace((trace) => {
  const trials = new Map<ThreadIndex, Trial[]>();
  for (const trial of trialsOf(trace)) for (const thread of trial.threads) entryOf(trials, thread, () => []).push(trial);
  return trials;
});

const byStatementOf = new WeakMap<Copy, ReadonlyMap<string, readonly RowAccess[]>>();

/** The accesses of a copy that have the same statement as a given one, whatever their values. */
export function alikeIn(copy: Copy, access: RowAccess): readonly RowAccess[] {
  return entryOf(byStatementOf, copy, () => Map.groupBy(copy.accesses, statementOf)).get(statementOf(access)) ?? [];
}

/** The access that another copy has made at the same point of its work. */
export function twinOf(access: RowAccess, own: Copy, other: Copy): RowAccess | undefined {
  return alikeIn(other, access)[alikeIn(own, access).indexOf(access)];
}
