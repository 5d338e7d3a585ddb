// Builds a track and its tree of summaries.

import { firstRows } from '../../model/columns/firstRows.ts';
import { durationOf, endOf, fan, fanBits, type Intervals, type Level, type Track, weightOf } from './track.ts';

/** Builds a track incrementally. Items can be added and removed at its end. */
export class TrackBuilder {
  #items: Uint32Array;
  #count = 0;
  /** The latest end of all items; −∞ for an empty track. */
  #coveredTo = -Infinity;
  /** Number of items whose blocks and nodes are up to date. */
  #built = 0;
  #blockStart: Float64Array = new Float64Array(0);
  #blockEnd: Float64Array = new Float64Array(0);
  #weightBefore: Float64Array = new Float64Array(1);
  readonly #levels: Level[] = [];

  constructor(capacity = 0) {
    this.#items = new Uint32Array(capacity);
  }

  get count(): number {
    return this.#count;
  }

  itemAt(position: number): number {
    return this.#items[position];
  }

  /**
   * Adds an item that starts at or after the start of the last one. Skips it if it lies completely within another item, which covers it.
   */
  push(intervals: Intervals, item: number, end: number = endOf(intervals, item)): void {
    if (end < this.#coveredTo || (end === this.#coveredTo && intervals.start.at(item) < this.#coveredTo)) return;
    this.#coveredTo = end;
    if (this.#count === this.#items.length) this.#items = resizeColumn(this.#items, Math.max(fan, this.#count * 2));
    this.#items[this.#count++] = item;
  }

  /** Removes all items after the first `count`. */
  truncate(intervals: Intervals, count: number): void {
    if (count >= this.#count) return;
    this.#count = count;
    this.#built = Math.min(this.#built, count);
    this.#coveredTo = count === 0 ? -Infinity : endOf(intervals, this.#items[count - 1]);
  }

  /** Returns the track. It is valid until the builder changes. O(items added since the last call + levels). */
  build(intervals: Intervals): Track {
    const blocks = Math.ceil(this.#count / fan);
    if (blocks > this.#blockStart.length) this.#growColumn(blocks);
    const firstBlock = this.#built >> fanBits;
    for (let block = firstBlock; block < blocks; block++) this.#buildBlock(intervals, block);
    const levels = this.#buildLevels(intervals, firstBlock);
    this.#built = this.#count;
    return {
      intervals,
      items: firstRows(this.#items, this.#count),
      blockStart: firstRows(this.#blockStart, blocks),
      blockEnd: firstRows(this.#blockEnd, blocks),
      weightBefore: firstRows(this.#weightBefore, blocks + 1),
      levels,
    };
  }

  #growColumn(blocks: number): void {
    // The first build allocates no spare capacity, because most tracks are built in one step.
    const capacity = this.#built === 0 ? blocks : blocks * 2;
    this.#blockStart = resizeColumn(this.#blockStart, capacity);
    this.#blockEnd = resizeColumn(this.#blockEnd, capacity);
    this.#weightBefore = resizeColumn(this.#weightBefore, capacity + 1);
  }

  #buildBlock(intervals: Intervals, block: number): void {
    const first = block * fan;
    const end = Math.min(first + fan, this.#count);
    this.#blockStart[block] = intervals.start.at(this.#items[first]);
    this.#blockEnd[block] = endOf(intervals, this.#items[end - 1]);
    let weight = this.#weightBefore[block];
    for (let i = first; i < end; i++) weight += weightOf(intervals, this.#items[i]);
    this.#weightBefore[block + 1] = weight;
  }

  /** Rebuilds the nodes of each level, starting at the node that contains the first changed block. */
  #buildLevels(intervals: Intervals, firstBlock: number): Level[] {
    const levels: Level[] = [];
    let first = firstBlock;
    let count = this.#count;
    do {
      const nodes = Math.ceil(count / fan);
      // A new level has no nodes yet: build all of them.
      if (this.#levels.length === levels.length) first = 0;
      const level = this.#level(levels.length, nodes);
      for (let node = first; node < nodes; node++) this.#buildNode(intervals, level, levels.at(-1), node, count);
      levels.push({ longest: firstRows(level.longest, nodes), durationNs: firstRows(level.durationNs, nodes) });
      count = nodes;
      first >>= fanBits;
    } while (count > fan);
    this.#levels.length = levels.length;
    return levels;
  }

  #level(at: number, nodes: number): Level {
    let level = this.#levels[at] ?? { longest: new Uint32Array(nodes), durationNs: new Float64Array(nodes) };
    if (level.longest.length < nodes)
      level = { longest: resizeColumn(level.longest, nodes * 2), durationNs: resizeColumn(level.durationNs, nodes * 2) };
    this.#levels[at] = level;
    return level;
  }

  #buildNode(intervals: Intervals, level: Level, below: Level | undefined, node: number, count: number): void {
    const end = Math.min(node * fan + fan, count);
    let best = -1;
    let bestDuration = -Infinity;
    for (let child = node * fan; child < end; child++) {
      const duration = below === undefined ? durationOf(intervals, this.#items[child]) : below.durationNs[child];
      if (duration > bestDuration) {
        bestDuration = duration;
        best = below === undefined ? child : below.longest[child];
      }
    }
    level.longest[node] = best;
    level.durationNs[node] = bestDuration;
  }
}

export function resizeColumn<Column extends Uint8Array | Int32Array | Uint32Array | Float64Array>(column: Column, length: number): Column {
  const resized = new (column.constructor as new (length: number) => Column)(length);
  resized.set(column);
  return resized;
}
