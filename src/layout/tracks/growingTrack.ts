// A track to which intervals are added in any order, and whose last intervals may not have ended yet.

import { freeColumn } from '../../model/columns/freeColumn.ts';
import { IntegerColumn } from '../../model/columns/integerColumn.ts';
import { orderByTime } from '../../model/columns/orderByTime.ts';
import type { Intervals, Track } from './track.ts';
import { endOf } from './track.ts';
import { TrackBuilder } from './trackBuilder.ts';

export class GrowingTrack {
  #builder: TrackBuilder | null = null;
  #track: Track | null = null;
  /** New intervals, and those whose ends may have changed since the last build. */
  readonly #pending = new IntegerColumn();
  /** The first interval without an end; −1 if there is none. The later ones without an end don't matter until it has one. */
  #firstOpen = -1;
  readonly #covered = new IntegerColumn();

  add(item: number): void {
    this.#pending.push(item);
  }

  /** The track is valid until the next call with other intervals. O(n log n) for n pending intervals and those that start after them. */
  build(intervals: Intervals): Track {
    if (this.#track?.intervals === intervals) return this.#track;
    this.#builder ??= new TrackBuilder(this.#pending.length);
    const builder = this.#builder;
    if (this.#firstOpen >= 0 && !Number.isNaN(intervals.end.at(this.#firstOpen)))
      for (const item of this.#covered.drain()) this.#pending.push(item);
    if (builder.count > 0) this.#requeueTail(builder, intervals);
    const items = inOrder(intervals, this.#pending.drain());
    // An open interval lasts at least until the last one starts.
    const lastStartNs = items.length === 0 ? 0 : intervals.start.at(items[items.length - 1]);
    this.#firstOpen = -1;
    for (let at = 0; at < items.length; at++) {
      if (at > 0 && items[at] === items[at - 1]) continue;
      const endNs = endOf(intervals, items[at]);
      builder.push(intervals, items[at], endNs);
      if (endNs >= lastStartNs) this.#keep(intervals, items[at]);
    }
    freeColumn(items);
    this.#track = builder.build(intervals);
    return this.#track;
  }

  #keep({ start, end, openEnd }: Intervals, item: number): void {
    const isOpen = Number.isNaN(end.at(item));
    const isCovered = isOpen && this.#firstOpen >= 0 && start.at(item) < openEnd;
    (isCovered ? this.#covered : this.#pending).push(item);
    if (isOpen && this.#firstOpen < 0) this.#firstOpen = item;
  }

  /** Makes the intervals pending again that don't start before all pending ones. */
  #requeueTail(builder: TrackBuilder, intervals: Intervals): void {
    let fromNs = Infinity;
    const added = this.#pending.drain();
    for (const item of added) fromNs = Math.min(fromNs, intervals.start.at(item));
    let kept = builder.count;
    while (kept > 0 && intervals.start.at(builder.itemAt(kept - 1)) >= fromNs) kept--;
    for (let at = kept; at < builder.count; at++) this.#pending.push(builder.itemAt(at));
    for (const item of added) this.#pending.push(item);
    builder.truncate(intervals, kept);
  }
}

/** By start, then index. Most lists already are. */
function inOrder({ start }: Intervals, byIndex: Uint32Array): Uint32Array {
  let at = 1;
  while (at < byIndex.length && byIndex[at - 1] <= byIndex[at]) at++;
  return orderByTime(start, at < byIndex.length ? byIndex.sort() : byIndex);
}
