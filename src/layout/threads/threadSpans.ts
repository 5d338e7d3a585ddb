// A thread's spans by start time. Spans may nest and overlap.

import { countBefore } from '../../model/columns/binarySearch.ts';
import { indexes, orderByTime } from '../../model/columns/orderByTime.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';

export class ThreadSpans {
  /** Span indexes by start. */
  readonly items: Uint32Array;
  /**
   * The latest end of all spans up to each position. It never decreases, which allows a binary search for the first span in a window.
   * An open span ends at infinity, because this object outlives the duration of a live trace.
   */
  readonly #latestEnd: Float64Array;

  constructor(trace: Pick<Trace, 'spans'>, ordered: Uint32Array) {
    this.items = ordered;
    this.#latestEnd = new Float64Array(ordered.length);
    let latest = -Infinity;
    for (let i = 0; i < ordered.length; i++) {
      const end = trace.spans.endNs.at(ordered[i]);
      latest = Math.max(latest, Number.isNaN(end) ? Infinity : end);
      this.#latestEnd[i] = latest;
    }
  }

  /** Position in {@link items}; all spans before it have ended before `at`. O(log spans). */
  firstEndingAfter(at: Nanoseconds): number {
    return countBefore(this.items.length, (position) => this.#latestEnd[position] < at);
  }
}

/** O(spans). */
export function drawnSpansByThread(trace: Trace): readonly ThreadSpans[] {
  const { spans } = trace;
  const byThread = Map.groupBy(orderByTime(spans.startNs, indexes(0, spans.count)), (span) => spans.thread[span]);
  const none = new ThreadSpans(trace, new Uint32Array(0));
  return trace.threads.map((_, thread) => {
    const own = byThread.get(thread);
    return own === undefined ? none : new ThreadSpans(trace, Uint32Array.from(own));
  });
}
