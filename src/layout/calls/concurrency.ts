// Counts the intervals that are open at the same time, at any zoom level. Intervals can be added in any order, and can end later.

import { countBefore } from '../../model/columns/binarySearch.ts';
import { freeColumn } from '../../model/columns/freeColumn.ts';
import { IntegerColumn } from '../../model/columns/integerColumn.ts';
import { sortTimes } from '../../model/columns/orderByTime.ts';
import type { Nanoseconds } from '../../model/units.ts';
import type { Intervals } from '../tracks/track.ts';
import { resizeColumn } from '../tracks/trackBuilder.ts';

const blockSize = 64;

export class Concurrency {
  readonly #starts = new SortedTimes();
  readonly #ends = new SortedTimes();
  /** The intervals that were open at the last update, and then the new ones. */
  readonly #unfinished = new IntegerColumn();
  #openCount = 0;
  /** By start: the count right after it. */
  #counts: Int32Array = new Int32Array(0);
  /** The maximum of each block of counts. */
  readonly #peaks: number[] = [];

  add(item: number): void {
    this.#unfinished.push(item);
  }

  /** Call it before reading. O(n log n) for n new and open intervals, plus those that start after the earliest change. */
  update({ start, end }: Pick<Intervals, 'start' | 'end'>): void {
    const unfinished = this.#unfinished;
    const starts = new Float64Array(unfinished.length - this.#openCount);
    for (let at = 0; at < starts.length; at++) starts[at] = start.at(unfinished.at(this.#openCount + at));
    let ended = 0;
    for (let at = 0; at < unfinished.length; at++) if (!Number.isNaN(end.at(unfinished.at(at)))) ended++;
    const ends = new Float64Array(ended);
    if (ended > 0) this.#moveEnded(end, ends);
    this.#openCount = unfinished.length;
    const firstStartNs = this.#starts.merge(starts);
    const firstEndNs = this.#ends.merge(ends);
    this.#recount(this.#starts.countBefore(Math.min(firstStartNs, firstEndNs)));
  }

  /** The highest count in [fromNs, toNs). */
  peakIn(fromNs: Nanoseconds, toNs: Nanoseconds): number {
    let at = this.#starts.countUpTo(fromNs);
    let peak = Math.max(0, at - this.#ends.countUpTo(fromNs));
    for (const end = this.#starts.countBefore(toNs); at < end; ) {
      const isWholeBlock = at % blockSize === 0 && at + blockSize <= end;
      peak = Math.max(peak, isWholeBlock ? this.#peaks[at / blockSize] : this.#counts[at]);
      at += isWholeBlock ? blockSize : 1;
    }
    return peak;
  }

  #moveEnded(end: Intervals['end'], ends: Float64Array): void {
    const items = this.#unfinished.drain();
    for (let at = 0, ended = 0; at < items.length; at++) {
      const endNs = end.at(items[at]);
      if (Number.isNaN(endNs)) this.#unfinished.push(items[at]);
      else ends[ended++] = endNs;
    }
    freeColumn(items);
  }

  #recount(firstChanged: number): void {
    const { times, count } = this.#starts;
    if (this.#counts.length < count) this.#counts = resizeColumn(this.#counts, times.length);
    const first = firstChanged - (firstChanged % blockSize);
    for (let at = first, ended = this.#ends.countUpTo(times[first]); at < count; at++) {
      while (ended < this.#ends.count && this.#ends.times[ended] <= times[at]) ended++;
      this.#counts[at] = at + 1 - ended;
      const block = Math.floor(at / blockSize);
      this.#peaks[block] = Math.max(at % blockSize === 0 ? 0 : this.#peaks[block], this.#counts[at]);
    }
  }
}

class SortedTimes {
  times: Float64Array = new Float64Array(0);
  count = 0;

  /** Returns the earliest new time. May keep `added`. */
  merge(added: Float64Array): Nanoseconds {
    sortTimes(added);
    if (this.count === 0) {
      this.times = added;
      this.count = added.length;
      return added[0] ?? Infinity;
    }
    if (this.count + added.length > this.times.length) this.times = resizeColumn(this.times, 2 * this.count + added.length);
    const { times } = this;
    for (let old = this.count - 1, next = added.length - 1; next >= 0; )
      times[old + next + 1] = old >= 0 && times[old] > added[next] ? times[old--] : added[next--];
    this.count += added.length;
    return added[0] ?? Infinity;
  }

  countBefore(timeNs: Nanoseconds): number {
    return countBefore(this.count, (at) => this.times[at] < timeNs);
  }

  countUpTo(timeNs: Nanoseconds): number {
    return countBefore(this.count, (at) => this.times[at] <= timeNs);
  }
}
