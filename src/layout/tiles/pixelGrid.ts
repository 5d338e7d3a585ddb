// Adds up the running time of several tracks, pixel by pixel.

import type { Nanoseconds } from '../../model/units.ts';
import { durationOf, type Track } from '../tracks/track.ts';
import { walkTrack } from '../tracks/walkTrack.ts';
import type { TileWindow } from './tileWindow.ts';

export type PixelRange = Pick<TileWindow, 'fromNs' | 'toNs' | 'stepNs'>;

export class PixelGrid {
  readonly #window: PixelRange;
  readonly #firstCell: number;
  readonly #weight: Float64Array;
  readonly #count: Uint32Array;
  readonly #longest: Uint32Array;
  readonly #longestDuration: Float64Array;

  constructor(window: PixelRange) {
    this.#window = window;
    this.#firstCell = Math.floor(window.fromNs / window.stepNs);
    const cells = Math.floor(window.toNs / window.stepNs) - this.#firstCell + 1;
    this.#weight = new Float64Array(cells);
    this.#count = new Uint32Array(cells);
    this.#longest = new Uint32Array(cells);
    this.#longestDuration = new Float64Array(cells).fill(-Infinity);
  }

  addTrack(track: Track): void {
    const { fromNs, toNs, stepNs } = this.#window;
    walkTrack(track, fromNs, toNs, stepNs, {
      single: (item, from, to) => this.#add(from, to, to - from, item, durationOf(track.intervals, item), 1),
      merged: (from, to, weight, item, count) => this.#add(from, to, weight, item, durationOf(track.intervals, item), count),
    });
  }

  /** For time that belongs to no item. */
  addShare(from: Nanoseconds, to: Nanoseconds, share: number): void {
    this.#add(from, to, share * (to - from), 0, 0, 1);
  }

  /** Each cell of `finer` must be within one cell of this grid. */
  addGrid(finer: PixelGrid): void {
    const step = finer.#window.stepNs;
    const ratio = this.#window.stepNs / step;
    const first = this.#firstCell * ratio - finer.#firstCell;
    const end = Math.min(finer.#count.length, first + this.#count.length * ratio);
    for (let cell = Math.max(0, first); cell < end; cell++) {
      if (finer.#count[cell] === 0) continue;
      const from = (cell + finer.#firstCell) * step;
      this.#add(from, from + step, finer.#weight[cell], finer.#longest[cell], finer.#longestDuration[cell], finer.#count[cell]);
    }
  }

  /** Distributes a weight evenly over the cells that [from, to) overlaps. */
  #add(from: Nanoseconds, to: Nanoseconds, weight: Nanoseconds, item: number, duration: Nanoseconds, count: number): void {
    const step = this.#window.stepNs;
    const first = Math.max(0, Math.floor(from / step) - this.#firstCell);
    const last = Math.min(this.#weight.length - 1, Math.max(first, Math.ceil(to / step) - 1 - this.#firstCell));
    const density = to > from ? weight / (to - from) : 0;
    for (let cell = first; cell <= last; cell++) {
      const start = (cell + this.#firstCell) * step;
      this.#weight[cell] += density * Math.max(0, Math.min(to, start + step) - Math.max(from, start));
      this.#count[cell] += count;
      if (duration <= this.#longestDuration[cell]) continue;
      this.#longestDuration[cell] = duration;
      this.#longest[cell] = item;
    }
  }

  /** Visits the cells in which something ran. Merges similar neighbors. */
  visitStrips(visit: (from: Nanoseconds, to: Nanoseconds, weight: Nanoseconds, longest: number, count: number) => void): void {
    const step = this.#window.stepNs;
    let cell = 0;
    while (cell < this.#count.length) {
      const first = cell++;
      if (this.#count[first] === 0) continue;
      while (cell < this.#count.length && this.#isSimilar(cell, first)) cell++;
      const start = (first + this.#firstCell) * step;
      visit(start, start + (cell - first) * step, this.#weight[first] * (cell - first), this.#longest[first], this.#count[first]);
    }
  }

  #isSimilar(cell: number, other: number): boolean {
    const close = Math.abs(this.#weight[cell] - this.#weight[other]) < this.#window.stepNs / 512;
    return close && this.#count[cell] === this.#count[other] && this.#longest[cell] === this.#longest[other];
  }
}
