// Finds the processes that aborted while their heap was nearly full.

import { unknownSignal } from '../../model/contract/launch.ts';
import type { EndlessStall } from '../../model/contract/stackSamples.ts';
import type { CounterSeries } from '../../model/trace/counters.ts';
import type { EventIndex, LaneIndex, ThreadIndex } from '../../model/trace/indexes.ts';
import { describeProcess, processLaneOf, runOf } from '../../model/trace/runs.ts';
import { eventAt, threadOfEvent } from '../../model/trace/threadEvents.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { type CounterKind, counterKinds, eventKinds, markKinds, spanKinds } from '../../model/vocabulary.ts';
import { limited } from '../cutSearches.ts';
import { eventsOfKind } from '../eventsOfKind.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { endlessStallOf } from '../traceEnd.ts';

export interface FullHeap {
  readonly thread: ThreadIndex;
  /** `grew`: it aborted after its memory had grown by enough to fill the heap since the last sample. `ended`: the signal is unknown. */
  readonly evidence: 'aborted' | 'grew' | 'ended';
  /** The last sample of the heap, or the growth. */
  readonly bytes: number;
  readonly limitBytes: number;
  /** Of the counter that shows it. */
  readonly lane: LaneIndex;
  readonly stall: EndlessStall | undefined;
}

type End = 'aborted' | 'unknown' | 'other';

/** What a shell or `npm` reports for a child that has aborted. */
const abortCode = 134;
const abortNames = ['SIGABRT', `exit code ${abortCode}`];
/** Between the end of a process and that of its shell. */
const maxExitDelayNs = 2e9;
/** V8 gives up from this share on if collections free too little. */
const minShare = 0.8;
const maxCheckedThreads = 20;

/** O(events + series + spans). */
export const findFullHeaps: (trace: Trace) => readonly FullHeap[] = oncePerTrace((trace) => {
  const { threads } = trace;
  const cutOff = [...threads.keys()].filter(
    (at) => threads[at].threadId === 0 && threads[at].exitCode === null && threads[at].eventCount > 0,
  );
  const reported = endsReportedByParents(trace, cutOff);
  const candidates = cutOff
    .map((thread) => ({ thread, end: reported.get(thread) ?? endByRun(trace, thread) }))
    .filter(({ thread, end }) => end !== 'other' && !hasCalledAbort(trace, thread));
  return limited(trace, candidates.toReversed(), maxCheckedThreads, 'processes without an end')
    .toReversed()
    .flatMap(({ thread, end }) => checkHeap(trace, thread, end) ?? []);
});

function endsReportedByParents(trace: Trace, among: readonly ThreadIndex[]): ReadonlyMap<ThreadIndex, End> {
  const { threads, events, strings } = trace;
  const children = among.filter((thread) => threads[thread].creator >= 0 && !Number.isNaN(threads[thread].endNs));
  const lastEventOf = (thread: ThreadIndex): EventIndex => eventAt(threads[thread], threads[thread].eventCount);
  const byLastEvent = new Map(children.map((thread) => [lastEventOf(thread), thread]));
  const ends = new Map<ThreadIndex, End>();
  // By parent. The exit of a shell has no link to a child that did not record its own end.
  const abortedShellNs = new Map<ThreadIndex, number>();
  for (const event of children.length > 0 ? eventsOfKind(trace, 'join') : []) {
    const [child, isAbort] = [byLastEvent.get(events.cause[event]), abortNames.includes(strings[events.name[event]])];
    if (child !== undefined) ends.set(child, isAbort ? 'aborted' : 'other');
    else if (isAbort) abortedShellNs.set(threadOfEvent(trace, event), events.timeNs.at(event));
  }
  for (const child of children) {
    const { creator, endNs } = threads[child];
    if (!ends.has(child) && Math.abs((abortedShellNs.get(creator) ?? Infinity) - endNs) < maxExitDelayNs) ends.set(child, 'aborted');
  }
  return ends;
}

/** The signal that ended the run need not be the one that ended a child. */
function endByRun(trace: Trace, thread: ThreadIndex): End {
  const header = runOf(trace, thread);
  if (!mayHaveAborted({ header })) return 'other';
  return header.ended?.signal === unknownSignal || trace.threads[thread].creator >= 0 ? 'unknown' : 'aborted';
}

/** Whether the run ends in this trace, as it does after an abort. */
export function mayHaveAborted({ header: { ended, excerpt } }: Pick<Trace, 'header'>): boolean {
  return (ended?.signal === 'SIGABRT' || ended?.signal === unknownSignal || ended?.code === abortCode) && excerpt?.toNs === excerpt?.runNs;
}

function hasCalledAbort({ threads, events }: Trace, thread: ThreadIndex): boolean {
  const last = eventAt(threads[thread], threads[thread].eventCount);
  return eventKinds[events.kind[last]] === 'mark' && markKinds[events.detail[last]] === 'process.abort';
}

function checkHeap(trace: Trace, thread: ThreadIndex, end: End): FullHeap | null {
  const { counters, lanes } = trace;
  const limitBytes = describeProcess(trace, thread)?.heapLimitBytes;
  if (limitBytes === undefined) return null;
  const seriesOf = (kind: CounterKind, isOwn: (series: CounterSeries) => boolean): CounterSeries | undefined =>
    counters.series.findLast((series) => counterKinds[series.kind] === kind && series.endSample > series.firstSample && isOwn(series));
  const heap = seriesOf('heap', (series) => series.thread === thread);
  const [used, minBytes] = [heap === undefined ? 0 : counters.value[heap.endSample - 1], limitBytes * minShare];
  const stall = endlessStallOf(trace, thread);
  if (heap !== undefined && used >= minBytes) {
    const isProven = end === 'aborted' || stall !== undefined || staysFull(trace, heap, minBytes);
    return isProven ? { thread, evidence: end === 'aborted' ? end : 'ended', bytes: used, limitBytes, lane: heap.lane, stall } : null;
  }
  const memory = seriesOf('memory', ({ lane }) => lanes[lanes[lane].parent]?.parent === processLaneOf(trace, thread));
  if (end !== 'aborted' || memory === undefined) return null;
  // The last sample of the heap can be long before the end, because the timer that takes it waits for a quiet moment.
  const bytes = growthSince(
    trace,
    memory,
    heap === undefined ? 0 : Math.min(stall?.startNs ?? Infinity, counters.fromNs.at(heap.endSample - 1)),
  );
  return used + bytes >= minBytes ? { thread, evidence: 'grew', bytes, limitBytes, lane: memory.lane, stall } : null;
}

/** Whether a major collection ended between two of the last samples, which all have at least `minBytes`. Otherwise, it may be garbage. */
function staysFull({ counters, spans, strings }: Trace, { thread, firstSample, endSample }: CounterSeries, minBytes: number): boolean {
  let first = endSample - 1;
  while (first > firstSample && counters.value[first - 1] >= minBytes) first--;
  const [fromNs, toNs] = [counters.fromNs.at(first), counters.fromNs.at(endSample - 1)];
  for (let span = 0; span < spans.count; span++) {
    const isMajor = spans.thread[span] === thread && spanKinds[spans.kind[span]] === 'gc' && strings[spans.name[span]] === 'major';
    if (isMajor && spans.endNs.at(span) >= fromNs && spans.endNs.at(span) <= toNs) return true;
  }
  return false;
}

/** From the last sample before `sinceNs` to the largest one after it. */
function growthSince({ counters }: Trace, { firstSample, endSample }: CounterSeries, sinceNs: number): number {
  let [sample, max] = [endSample - 1, 0];
  for (; sample > firstSample && counters.fromNs.at(sample) > sinceNs; sample--) max = Math.max(max, counters.value[sample]);
  return Math.max(0, max - counters.value[sample]);
}
