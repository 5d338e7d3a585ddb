// Finds retries: outgoing calls that the failure of an equal call has led to. The timers between the two are their back-off.
//
// Two calls are equal if they have the same method, the same URL and the same keyed hash of their bodies. A program that keeps its work in
// a queue or a database leaves no chain of causes. There, the next equal call for the same request, or outside of all requests, is the retry.

import { taskCode } from '../../model/codes.ts';
import type { Observation } from '../../model/facts/observations.ts';
import { type TranslatableText, translatableText } from '../../model/texts/translatableText.ts';
import type { SliceIndex, SpanIndex, TaskIndex } from '../../model/trace/indexes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { callStartedAt } from '../activities/callStarts.ts';
import { ownerAt } from '../attribution/owners.ts';
import { pointOfTask } from '../blocks/blocks.ts';
import { isTimerBlock, localCauses } from '../causes/localCauses.ts';
import { noteCutSearch } from '../cutSearches.ts';
import { observationsOf } from '../observations.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { bodyOfCall } from './callBodies.ts';

interface Retry {
  readonly failed: SpanIndex;
  /** 2 for the first retry. */
  readonly attempt: number;
  readonly backOffNs: Nanoseconds;
}

interface Retries {
  readonly byCall: ReadonlyMap<SpanIndex, Retry>;
  /** By the task of a timer: the failed call after which it waits. */
  readonly backOffs: ReadonlyMap<TaskIndex, SpanIndex>;
}

/** The failure or the start of a call whose body is known. */
interface ComparableCall {
  readonly row: Observation<'callFailed' | 'callRepeated'>;
  readonly call: SpanIndex;
  /** It is the same for the equal calls of one thread. */
  readonly request: string;
}

/** Streams and clients pass a response through many ticks and reactions. */
const maxBlocks = 200;
const maxSearches = 5000;
/** A call that a timer aborts fails within a few turns of the event loop. An abort after a longer time has another cause. */
const maxClosingNs = 50e6;

/** O(observations + searches × {@link maxBlocks} × log slices), once per trace. */
export const retriesOf: (trace: Trace) => Retries = oncePerTrace((trace) => {
  const retries = { byCall: new Map<SpanIndex, Retry>(), backOffs: new Map<TaskIndex, SpanIndex>() };
  const { tasks, slices } = trace;
  const failures = new Map<string, Observation<'callFailed'>>();
  const lastFailures = new Map<string, Observation<'callFailed'>>();
  let searches = 0;
  const comparable = listComparableCalls(trace);
  for (const { row, call, request } of comparable) {
    const thread = tasks.thread[row.task];
    const point = pointOfTask(trace, row.task, row.timeNs);
    if (row.kind === 'callFailed') {
      // The calls long after a failure are not its retries, so only a failure without any search is a loss.
      if (searches >= maxSearches) noteCutSearch(trace, 'repeated calls');
      failures.set(`${point?.block} ${request}`, row);
      lastFailures.set(request, row);
    } else if (lastFailures.has(request) && searches++ < maxSearches) {
      const timers: TaskIndex[] = [];
      const last = lastFailures.get(request)!;
      for (const block of localCauses(trace, point, maxBlocks)) {
        const failure = failures.get(`${block} ${request}`) ?? (isTimeoutOf(trace, block, last) ? last : undefined);
        if (failure !== undefined) {
          addRetry(trace, retries, callStartedAt(trace, thread, failure.callNs), call, timers);
          break;
        }
        if (isTimerBlock(trace, block)) timers.push(slices.task[block]);
      }
    }
  }
  addQueuedRetries(trace, comparable, retries.byCall);
  return retries;
});

function listComparableCalls(trace: Trace): readonly ComparableCall[] {
  return observationsOf(trace, 'callFailed', 'callRepeated').flatMap((row) => {
    const thread = trace.tasks.thread[row.task];
    const call = callStartedAt(trace, thread, row.kind === 'callFailed' ? row.callNs : row.timeNs);
    const body = bodyOfCall(trace, call);
    return body === undefined ? [] : [{ row, call, request: `${thread} ${row.target} ${body}` }];
  });
}

function addQueuedRetries(trace: Trace, comparable: readonly ComparableCall[], byCall: Map<SpanIndex, Retry>): void {
  const retried = new Set(Array.from(byCall.values(), ({ failed }) => failed));
  const lastFailed = new Map<string, SpanIndex>();
  for (const { row, call, request } of comparable) {
    const key = `${request} ${ownerAt(trace, trace.spans.task[call], trace.spans.startNs.at(call))?.span}`;
    if (row.kind === 'callFailed') {
      lastFailed.set(key, call);
      continue;
    }

    const failed = lastFailed.get(key);
    if (failed === undefined || retried.has(failed) || byCall.has(call)) continue;
    retried.add(failed);
    byCall.set(call, { failed, attempt: 0, backOffNs: 0 });
  }
  // Both kinds of retries can alternate for one URL.
  const inOrder = [...byCall].sort(([a], [b]) => trace.spans.startNs.at(a) - trace.spans.startNs.at(b));
  for (const [call, retry] of inOrder) byCall.set(call, { ...retry, attempt: (byCall.get(retry.failed)?.attempt ?? 1) + 1 });
}

/** node:http reports an abort only when the socket has closed, and a client need not wait for that. */
function isTimeoutOf(trace: Trace, block: SliceIndex, { task, callNs, timeNs }: Observation<'callFailed'>): boolean {
  const firedNs = trace.slices.startNs.at(block);
  if (!isTimerBlock(trace, block) || firedNs < callNs || firedNs > timeNs || timeNs - firedNs > maxClosingNs) return false;
  return trace.strings[trace.spans.detail[callStartedAt(trace, trace.tasks.thread[task], callNs)]] === 'aborted';
}

function addRetry(
  { tasks, slices }: Trace,
  { byCall, backOffs }: { byCall: Map<SpanIndex, Retry>; backOffs: Map<TaskIndex, SpanIndex> },
  failed: SpanIndex,
  call: SpanIndex,
  timers: readonly TaskIndex[],
): void {
  if (failed < 0 || call < 0) return;
  const backOffNs = timers.reduce((sum, timer) => sum + slices.startNs.at(tasks.lastSlice[timer]) - tasks.createdNs.at(timer), 0);
  byCall.set(call, { failed, attempt: (byCall.get(failed)?.attempt ?? 1) + 1, backOffNs });
  for (const timer of timers) backOffs.set(timer, failed);
}

/** `HTTP 429 from GET example.com/items`, if the task is the timer of a back-off; otherwise null. */
export function reasonOfBackOff(trace: Trace, timer: TaskIndex): TranslatableText | null {
  const failed = trace.tasks.kind[timer] === taskCode.timer ? retriesOf(trace).backOffs.get(timer) : undefined;
  return failed === undefined ? null : reasonOfRetry(trace, failed);
}

export function reasonOfRetry({ spans, strings }: Trace, failed: SpanIndex): TranslatableText {
  const [name, detail] = [strings[spans.name[failed]], strings[spans.detail[failed]]];
  return detail === 'aborted' ? translatableText('the aborted call {0}', name) : translatableText('{0} from {1}', detail, name);
}
