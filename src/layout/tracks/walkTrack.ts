// Finds the intervals of a track that are visible in a window. Merges intervals that are narrower than a pixel.

import type { Nanoseconds } from '../../model/units.ts';
import { endOf, fanBits, type Track, weightOf } from './track.ts';

/** Receives the visible intervals in order of time. */
export interface TrackVisitor {
  /** An item that is at least one step wide. */
  single(item: number, from: Nanoseconds, to: Nanoseconds): void;
  /**
   * `count` neighboring items that are narrower than a step and start in the same cell. Cells are aligned to trace time, so that
   * panning doesn't regroup the items. [from, to) contains all of the items. It is the whole cell, except for the parts covered by the
   * previous interval or by a wide item that follows, and extends beyond the cell if the last item does.
   * @param weight - sum of the items' weights
   * @param longest - the longest item
   */
  merged(from: Nanoseconds, to: Nanoseconds, weight: Nanoseconds, longest: number, count: number): void;
}

/**
 * Reports every item of a track that overlaps [from, to] exactly once: individually or in one merged strip.
 * O(8 × levels × (to − from) ∕ step), independent of the number of items in the window.
 */
export function walkTrack(track: Track, from: Nanoseconds, to: Nanoseconds, step: Nanoseconds, visitor: TrackVisitor): void {
  new TrackWalk(track, from, to, step, visitor).run();
}

class TrackWalk {
  readonly #track: Track;
  readonly #from: Nanoseconds;
  readonly #to: Nanoseconds;
  readonly #step: Nanoseconds;
  readonly #visitor: TrackVisitor;
  // The current strip; empty while its count is 0.
  #count = 0;
  #cell = 0;
  #start = 0;
  #end = 0;
  #weight = 0;
  #longest = 0;
  #longestDuration = 0;
  /** End of the last reported interval. */
  #reportedUntil = -Infinity;

  constructor(track: Track, from: Nanoseconds, to: Nanoseconds, step: Nanoseconds, visitor: TrackVisitor) {
    this.#track = track;
    this.#from = from;
    this.#to = to;
    this.#step = step;
    this.#visitor = visitor;
  }

  run(): void {
    const { levels } = this.#track;
    const top = levels.length;
    for (let node = 0; node < levels[top - 1].longest.length; node++) this.#visit(top, node);
    this.#flush(Infinity);
  }

  #visit(level: number, node: number): void {
    const { blockStart, blockEnd, levels, items } = this.#track;
    const shift = (level - 1) * fanBits;
    const firstBlock = node << shift;
    const endBlock = Math.min((node + 1) << shift, blockStart.length);
    const start = blockStart[firstBlock];
    const end = blockEnd[endBlock - 1];
    if (end < this.#from || start > this.#to) return;
    if (end - start < this.#step) {
      const weight = this.#track.weightBefore[endBlock] - this.#track.weightBefore[firstBlock];
      const count = Math.min(endBlock << fanBits, items.length) - (firstBlock << fanBits);
      const { longest, durationNs } = levels[level - 1];
      this.#addToStrip(start, end, weight, items[longest[node]], durationNs[node], count);
      return;
    }
    if (level === 1) {
      this.#visitItems(firstBlock << fanBits);
      return;
    }
    const endChild = Math.min((node + 1) << fanBits, levels[level - 2].longest.length);
    for (let child = node << fanBits; child < endChild; child++) this.#visit(level - 1, child);
  }

  #visitItems(first: number): void {
    const { intervals, items } = this.#track;
    const last = Math.min(first + (1 << fanBits), items.length);
    for (let i = first; i < last; i++) {
      const item = items[i];
      const start = intervals.start.at(item);
      const end = endOf(intervals, item);
      if (end < this.#from) continue;
      if (start > this.#to) return;
      if (end - start >= this.#step) {
        this.#flush(start);
        this.#visitor.single(item, start, end);
        this.#reportedUntil = end;
      } else {
        this.#addToStrip(start, end, weightOf(intervals, item, end), item, end - start, 1);
      }
    }
  }

  #addToStrip(start: Nanoseconds, end: Nanoseconds, weight: Nanoseconds, longest: number, duration: Nanoseconds, count: number): void {
    const cell = Math.floor(start / this.#step);
    if (this.#count > 0 && cell !== this.#cell) this.#flush(start);
    if (this.#count === 0) {
      this.#cell = cell;
      this.#start = Math.min(start, Math.max(cell * this.#step, this.#reportedUntil));
      this.#end = end;
      this.#weight = weight;
      this.#longest = longest;
      this.#longestDuration = duration;
      this.#count = count;
      return;
    }
    if (end > this.#end) this.#end = end;
    this.#weight += weight;
    this.#count += count;
    if (duration > this.#longestDuration) {
      this.#longest = longest;
      this.#longestDuration = duration;
    }
  }

  #flush(nextStart: Nanoseconds): void {
    if (this.#count === 0) return;
    this.#reportedUntil = Math.max(this.#end, Math.min((this.#cell + 1) * this.#step, nextStart));
    this.#visitor.merged(this.#start, this.#reportedUntil, this.#weight, this.#longest, this.#count);
    this.#count = 0;
  }
}
