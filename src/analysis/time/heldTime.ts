// The times in which a debugger held one thread while others ran on. They are on the time axis, but no part of that thread's durations.

import { countBefore } from '../../model/columns/binarySearch.ts';
import type { TimeRange } from '../../model/trace/excerpt.ts';
import type { ThreadIndex } from '../../model/trace/indexes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { spanKinds } from '../../model/vocabulary.ts';
import { oncePerTrace } from '../oncePerTrace.ts';

interface Hold extends TimeRange {
  /** The length of all earlier ones of the thread. */
  readonly beforeNs: Nanoseconds;
}

/** By thread, in order of time. */
const holdsOf = oncePerTrace(({ threads, spans }) => {
  const ranges = threads.map((): TimeRange[] => []);
  for (let span = 0; span < spans.count; span++) {
    const [fromNs, toNs] = [spans.startNs.at(span), spans.endNs.at(span)];
    if (spanKinds[spans.kind[span]] === 'paused' && toNs > fromNs) ranges[spans.thread[span]].push({ fromNs, toNs });
  }
  return ranges.map((own): readonly Hold[] => {
    let sumNs = 0;
    return own
      .sort((a, b) => a.fromNs - b.fromNs)
      .map((range) => {
        const beforeNs = sumNs;
        sumNs += range.toNs - range.fromNs;
        return { ...range, beforeNs };
      });
  });
});

/** The last time in which the thread was held that starts before `atNs`. O(spans) once, then O(log spans). */
export function lastHoldBefore(trace: Trace, thread: ThreadIndex, atNs: Nanoseconds): Hold | undefined {
  const own = holdsOf(trace)[thread];
  return own.length === 0 ? undefined : own[countBefore(own.length, (at) => own[at].fromNs < atNs) - 1];
}

/** The time from `fromNs` to `toNs`, without that in which the thread was held. */
export function unheldTime(trace: Trace, thread: ThreadIndex, fromNs: Nanoseconds, toNs: Nanoseconds): Nanoseconds {
  return toNs - fromNs - (heldUntil(trace, thread, toNs) - heldUntil(trace, thread, fromNs));
}

function heldUntil(trace: Trace, thread: ThreadIndex, atNs: Nanoseconds): Nanoseconds {
  const hold = lastHoldBefore(trace, thread, atNs);
  return hold === undefined ? 0 : hold.beforeNs + Math.min(atNs, hold.toNs) - hold.fromNs;
}
