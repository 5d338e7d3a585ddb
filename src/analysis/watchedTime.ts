// Says where a thread was at level `watch`, and where it was throttled.

import { countBefore } from '../model/binarySearch.ts';
import type { SpanIndex, ThreadIndex } from '../model/indexes.ts';
import { throttledName } from '../model/levels.ts';
import type { Trace } from '../model/trace.ts';
import type { Nanoseconds } from '../model/units.ts';
import { spanKinds } from '../model/vocabulary.ts';
import { oncePerTrace } from './oncePerTrace.ts';

/** Whether any part of a span lacks full detail. O(spans) once per trace, then O(log spans), like the other functions. */
export function isWatched(trace: Trace, span: SpanIndex): boolean {
  const { thread, startNs, endNs } = trace.spans;
  return isWatchedBetween(trace, thread[span], startNs.at(span), endNs.at(span));
}

export function isWatchedBetween(trace: Trace, thread: ThreadIndex, fromNs: Nanoseconds, toNs: Nanoseconds): boolean {
  return lastWatchSpan(trace, thread, fromNs, toNs) >= 0;
}

export function isThrottledAt(trace: Trace, thread: ThreadIndex, atNs: Nanoseconds): boolean {
  const span = lastWatchSpan(trace, thread, atNs, atNs);
  return span >= 0 && trace.strings[trace.spans.name[span]] === throttledName;
}

/** The last one that overlaps the interval; −1 if there is none. */
function lastWatchSpan(trace: Trace, thread: ThreadIndex, fromNs: Nanoseconds, toNs: Nanoseconds): SpanIndex {
  const { startNs, endNs } = trace.spans;
  const own = watchSpansOf(trace)[thread];
  const last = own[countBefore(own.length, (at) => !(startNs.at(own[at]) >= toNs)) - 1];
  return last === undefined || endNs.at(last) <= fromNs ? -1 : last;
}

/** By thread, in order of time. */
const watchSpansOf = oncePerTrace(({ threads, spans }) => {
  const found = threads.map((): SpanIndex[] => []);
  for (let span = 0; span < spans.count; span++) if (spanKinds[spans.kind[span]] === 'watch') found[spans.thread[span]].push(span);
  return found.map((own) => own.sort((a, b) => spans.startNs.at(a) - spans.startNs.at(b)));
});
