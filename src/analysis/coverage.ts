// How complete a trace is for a thread and a time. The only place that reads levels, gaps and losses to decide what can be concluded.

import { countBefore } from '../model/columns/binarySearch.ts';
import { throttledName } from '../model/contract/levels.ts';
import type { SpanIndex, ThreadIndex } from '../model/trace/indexes.ts';
import { partOfRun, runOf } from '../model/trace/runs.ts';
import type { ThreadGap, Trace } from '../model/trace/trace.ts';
import type { Nanoseconds } from '../model/units.ts';
import { observationsOf } from './observations.ts';
import { spansByThread } from './spansByThread.ts';

/**
 * - `level full`: no call, callback or promise was omitted on purpose. There may be gaps.
 * - `no gaps`: at any level, nothing is missing up to the last record. The thread may still run, or have been killed.
 * - `all records`: both, so that the absence of a record means that nothing happened.
 * - `whole life`: no gaps, and the thread has recorded its end.
 */
export type Coverage = 'level full' | 'no gaps' | 'all records' | 'whole life';

/** O(1). */
export function threadHas({ header, threads }: Pick<Trace, 'header' | 'threads'>, thread: ThreadIndex, coverage: Coverage): boolean {
  const { level, gaps, complete } = threads[thread];
  if (coverage === 'whole life') return complete;
  const hasNoGaps = gaps.length === 0 || isAfterSave(header, gaps[0]);
  return (coverage === 'no gaps' || level === 'full') && (coverage === 'level full' || hasNoGaps);
}

/** Those before its run was saved. */
export function recordedGaps({ header, threads }: Trace, thread: ThreadIndex): readonly ThreadGap[] {
  return threads[thread].gaps.filter((gap) => !isAfterSave(header, gap));
}

/** The time in which only other runs of a merged trace continue. */
function isAfterSave({ merged }: Trace['header'], { reason, toNs }: ThreadGap): boolean {
  return merged !== undefined && reason === 'notLoaded' && toNs === Infinity;
}

/** Like {@link traceHas}, for the run that a thread belongs to. */
export function runHas(trace: Pick<Trace, 'header' | 'threads'>, thread: ThreadIndex, coverage: Coverage): boolean {
  return traceHas(coverage === 'whole life' ? partOfRun(trace, thread) : { header: runOf(trace, thread), threads: [] }, coverage);
}

/** Whether all threads of all runs have it, including those whose records have expired. */
export function traceHas({ header, threads }: Pick<Trace, 'header' | 'threads'>, coverage: Coverage): boolean {
  if (coverage === 'whole life') return threads.every(({ complete }) => complete);
  const hasNoGaps = header.dropped + header.lost === 0 && !header.hasUnreadRecords;
  return (coverage === 'no gaps' || header.level === 'full') && (coverage === 'level full' || hasNoGaps);
}

const watchSpansOf = spansByThread('watch');

/** `watch` if any part of the interval lacks full detail. O(spans) once per trace, then O(log spans). */
export function detailOf(trace: Trace, thread: ThreadIndex, fromNs: Nanoseconds, toNs: Nanoseconds = fromNs): 'full' | 'watch' {
  const { startNs, endNs } = trace.spans;
  const own = watchSpansOf(trace)[thread];
  const last = own[countBefore(own.length, (at) => !(startNs.at(own[at]) >= toNs)) - 1];
  return last === undefined || endNs.at(last) <= fromNs ? 'full' : 'watch';
}

/** Whether any part of a span lacks full detail. */
export function isWatched(trace: Trace, span: SpanIndex): boolean {
  const { thread, startNs, endNs } = trace.spans;
  return detailOf(trace, thread[span], startNs.at(span), endNs.at(span)) !== 'full';
}

/** Whether most of the work of a server is missing, because of its load. */
export function hasOnlySamples(trace: Trace): boolean {
  if (!traceHas(trace, 'level full') && observationsOf(trace, 'omittedRequests', 'omittedHandlers').length > 0) return true;
  return watchSpansOf(trace).some((own) => own.some((span) => trace.strings[trace.spans.name[span]] === throttledName));
}
