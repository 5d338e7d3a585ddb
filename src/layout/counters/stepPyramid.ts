// The steps of a counter, indexed so that the minimum, maximum and mean of any time range take logarithmic time.

import { countBefore } from '../../model/columns/binarySearch.ts';
import type { Nanoseconds } from '../../model/units.ts';

export interface Range {
  readonly low: number;
  readonly high: number;
  /** Weighted by time. */
  readonly mean: number;
}

const fanOut = 16;

interface Level {
  readonly low: Float64Array;
  readonly high: Float64Array;
}

export class StepPyramid {
  /** Start time of each value, in ascending order. */
  readonly fromNs: Float64Array;
  readonly value: Float64Array;
  /** End time of the last value. */
  readonly endNs: Nanoseconds;
  /** Minimum and maximum of each block of {@link fanOut} entries of the level below. */
  readonly #levels: readonly Level[];
  /** Integral of value × time up to the start of each step. */
  readonly #sum: Float64Array;

  /** O(steps). */
  constructor(fromNs: Float64Array, value: Float64Array, endNs: Nanoseconds) {
    this.fromNs = fromNs;
    this.value = value;
    this.endNs = endNs;
    this.#levels = buildLevels(value);
    this.#sum = new Float64Array(value.length);
    for (let step = 1; step < value.length; step++)
      this.#sum[step] = this.#sum[step - 1] + value[step - 1] * (fromNs[step] - fromNs[step - 1]);
  }

  get startNs(): Nanoseconds {
    return this.fromNs[0] ?? this.endNs;
  }

  /** The step at a time; −1 before the first step. O(log steps). */
  stepAt(atNs: Nanoseconds): number {
    return countBefore(this.fromNs.length, (position) => this.fromNs[position] <= atNs) - 1;
  }

  /** Minimum, maximum and mean over the part of [from, to) with data; null if there is none. O(log steps). */
  range(from: Nanoseconds, to: Nanoseconds): Range | null {
    const start = Math.max(from, this.startNs);
    const end = Math.min(to, this.endNs);
    if (!(end > start)) return null;
    const first = this.stepAt(start);
    const last = Math.max(first, this.#lastBefore(end));
    if (first === last) return { low: this.value[first], high: this.value[first], mean: this.value[first] };
    const { low, high } = this.#extremes(first, last);
    const mean = (this.#sumUntil(last, end) - this.#sumUntil(first, start)) / (end - start);
    // Rounding errors of the sums must not move the mean outside the range.
    return { low, high, mean: Math.min(high, Math.max(low, mean)) };
  }

  #lastBefore(end: Nanoseconds): number {
    const step = this.stepAt(end);
    return this.fromNs[step] === end ? step - 1 : step;
  }

  #sumUntil(step: number, at: Nanoseconds): number {
    return this.#sum[step] + this.value[step] * (at - this.fromNs[step]);
  }

  /** Minimum and maximum of the steps from `first` to `last`. Uses the highest level whose blocks fit. */
  #extremes(first: number, last: number): { readonly low: number; readonly high: number } {
    let low = Infinity;
    let high = -Infinity;
    let [from, end] = [first, last + 1];
    for (let depth = -1; from < end; depth++) {
      const level = depth < 0 ? { low: this.value, high: this.value } : this.#levels[depth];
      const isTop = depth + 1 >= this.#levels.length;
      const take = (at: number): void => {
        low = Math.min(low, level.low[at]);
        high = Math.max(high, level.high[at]);
      };
      while (from < end && (isTop || from % fanOut !== 0)) take(from++);
      while (from < end && end % fanOut !== 0) take(--end);
      from /= fanOut;
      end /= fanOut;
    }
    return { low, high };
  }
}

function buildLevels(value: Float64Array): Level[] {
  const levels: Level[] = [];
  for (let below: Level = { low: value, high: value }; below.low.length > fanOut;) {
    const count = Math.ceil(below.low.length / fanOut);
    const level = { low: new Float64Array(count).fill(Infinity), high: new Float64Array(count).fill(-Infinity) };
    for (let at = 0; at < below.low.length; at++) {
      const block = Math.floor(at / fanOut);
      level.low[block] = Math.min(level.low[block], below.low[at]);
      level.high[block] = Math.max(level.high[block], below.high[at]);
    }
    levels.push(level);
    below = level;
  }
  return levels;
}
