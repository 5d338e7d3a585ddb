// Counts the intervals that are open at the same time, at any zoom level. Intervals can be added in any order, and can end later.

import { createFingerSearch } from '../../model/columns/binarySearch.ts';
import { freeColumn, minFreedRows } from '../../model/columns/freeColumn.ts';
import { IntegerColumn } from '../../model/columns/integerColumn.ts';
import { sortTimes } from '../../model/columns/orderByTime.ts';
import { Times } from '../../model/trace/times.ts';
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
    const firstStartNs = this.#starts.merge(starts);
    const ends = new Float64Array(ended);
    if (ended > 0) this.#moveEnded(end, ends);
    this.#openCount = unfinished.length;
    const firstEndNs = this.#ends.merge(ends);
    this.#recount(this.#starts.countBefore(Math.min(firstStartNs, firstEndNs)));
  }

  /** The highest count in [fromNs, toNs). */
  peakIn(fromNs: Nanoseconds, toNs: Nanoseconds): number {
    let at = this.#starts.countUpTo(fromNs);
    let peak = Math.max(0, at - this.#ends.countUpTo(fromNs));
    for (const end = this.#starts.countBefore(toNs); at < end;) {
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
    const [starts, ends, { count }] = [this.#starts, this.#ends, this.#starts];
    if (this.#counts.length < count) this.#counts = resizeColumn(this.#counts, count + this.#counts.length);
    const first = firstChanged - (firstChanged % blockSize);
    for (let at = first, ended = ends.countUpTo(starts.at(first)); at < count; at++) {
      while (ended < ends.count && ends.at(ended) <= starts.at(at)) ended++;
      this.#counts[at] = at + 1 - ended;
      const block = Math.floor(at / blockSize);
      this.#peaks[block] = Math.max(at % blockSize === 0 ? 0 : this.#peaks[block], this.#counts[at]);
    }
  }
}

class SortedTimes {
  count = 0;
  /** Packed if they are many, until more are added. */
  #times = Times.view(new Float64Array(0));
  /** What `#times` is a view of, with room for more; null while they are packed. */
  #plain: Float64Array | null = null;
  /** A chart asks for one pixel after the other. */
  readonly #search = createFingerSearch();

  at(position: number): Nanoseconds {
    return this.#times.at(position);
  }

  /** Returns the earliest new time. `added` must not be used afterwards. */
  merge(added: Float64Array): Nanoseconds {
    if (added.length === 0) return Infinity;
    const [firstNs] = sortTimes(added);
    const count = this.count + added.length;
    if (this.count === 0 && count >= minFreedRows) {
      this.#times = Times.of(added);
      freeColumn(added);
    } else {
      this.#plain = this.count === 0 ? added : this.#mergeInto(this.#plain ?? this.#times.toArray(), added);
      this.#times = Times.view(this.#plain);
    }
    this.count = count;
    return firstNs;
  }

  countBefore(timeNs: Nanoseconds): number {
    return this.#search(this.count, (at) => this.at(at) < timeNs);
  }

  countUpTo(timeNs: Nanoseconds): number {
    return this.#search(this.count, (at) => this.at(at) <= timeNs);
  }

  #mergeInto(earlier: Float64Array, added: Float64Array): Float64Array {
    const times = this.count + added.length > earlier.length ? resizeColumn(earlier, 2 * this.count + added.length) : earlier;
    for (let old = this.count - 1, next = added.length - 1; next >= 0;)
      times[old + next + 1] = old >= 0 && times[old] > added[next] ? times[old--] : added[next--];
    return times;
  }
}
