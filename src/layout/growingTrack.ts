// A track to which intervals are added in any order, and whose last intervals may not have ended yet.

import { orderByTime } from '../analysis/orderByTime.ts';
import type { Intervals, Track } from './track.ts';
import { endOf } from './track.ts';
import { TrackBuilder } from './trackBuilder.ts';

export class GrowingTrack {
  #builder: TrackBuilder | null = null;
  #track: Track | null = null;
  /** New intervals, and those whose ends may have changed since the last build. */
  #pending: number[] = [];

  add(item: number): void {
    this.#pending.push(item);
  }

  /** The track is valid until the next call with other intervals. O(n log n) for n pending intervals and those that start after them. */
  build(intervals: Intervals): Track {
    if (this.#track?.intervals === intervals) return this.#track;
    this.#builder ??= new TrackBuilder(this.#pending.length);
    const builder = this.#builder;
    if (builder.count > 0) this.#takeBackLater(builder, intervals);
    const items = orderByTime(intervals.start, new Uint32Array(this.#pending).sort());
    // An open interval lasts at least until the last one starts.
    const lastStartNs = intervals.start.at(items[items.length - 1]);
    this.#pending = [];
    for (let at = 0; at < items.length; at++) {
      if (at > 0 && items[at] === items[at - 1]) continue;
      builder.push(intervals, items[at]);
      if (endOf(intervals, items[at]) >= lastStartNs) this.#pending.push(items[at]);
    }
    this.#track = builder.build(intervals);
    return this.#track;
  }

  /** Makes the intervals pending again that don't start before all pending ones. */
  #takeBackLater(builder: TrackBuilder, intervals: Intervals): void {
    const fromNs = this.#pending.reduce((first, item) => Math.min(first, intervals.start.at(item)), Infinity);
    let kept = builder.count;
    while (kept > 0 && intervals.start.at(builder.itemAt(kept - 1)) >= fromNs) this.#pending.push(builder.itemAt(--kept));
    builder.truncate(intervals, kept);
  }
}
