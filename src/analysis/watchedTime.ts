// Says where a thread was at level `watch`, and where it was throttled.

import { countBefore } from '../model/columns/binarySearch.ts';
import type { SpanIndex, ThreadIndex } from '../model/trace/indexes.ts';
import { throttledName } from '../model/contract/levels.ts';
import type { Trace } from '../model/trace/trace.ts';
import type { Nanoseconds } from '../model/units.ts';
import { activityOutcomes } from '../model/vocabulary.ts';
import { spansByThread } from './time/spansByThread.ts';

const watchSpansOf = spansByThread('watch');

/** Whether any part of a span lacks full detail. O(spans) once per trace, then O(log spans), like the other functions. */
export function isWatched(trace: Trace, span: SpanIndex): boolean {
  const { thread, startNs, endNs } = trace.spans;
  return isWatchedBetween(trace, thread[span], startNs.at(span), endNs.at(span));
}

export function isWatchedBetween(trace: Trace, thread: ThreadIndex, fromNs: Nanoseconds, toNs: Nanoseconds): boolean {
  return lastWatchSpan(trace, thread, fromNs, toNs) >= 0;
}

/** Whether the short calls around the arrival of a request, or around its response, are missing. */
export function isThrottled(trace: Trace, request: SpanIndex): boolean {
  const { thread, startNs, endNs, name, outcome } = trace.spans;
  const times = activityOutcomes[outcome[request]] === 'unfinished' ? [startNs] : [startNs, endNs];
  const levels = times.map((time) => lastWatchSpan(trace, thread[request], time.at(request), time.at(request)));
  return levels.some((level) => level >= 0 && trace.strings[name[level]] === throttledName);
}

export function wasAnyThreadThrottled(trace: Trace): boolean {
  return watchSpansOf(trace).some((own) => own.some((span) => trace.strings[trace.spans.name[span]] === throttledName));
}

/** The last one that overlaps the interval; −1 if there is none. */
function lastWatchSpan(trace: Trace, thread: ThreadIndex, fromNs: Nanoseconds, toNs: Nanoseconds): SpanIndex {
  const { startNs, endNs } = trace.spans;
  const own = watchSpansOf(trace)[thread];
  const last = own[countBefore(own.length, (at) => !(startNs.at(own[at]) >= toNs)) - 1];
  return last === undefined || endNs.at(last) <= fromNs ? -1 : last;
}
