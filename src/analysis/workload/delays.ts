// Finds the code behind the times in which activities waited for a busy thread. Many can wait at once, and each stretch is still read once.

import { countBefore } from '../../model/columns/binarySearch.ts';
import type { ThreadIndex } from '../../model/trace/indexes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { busyTime } from '../blocks/blocks.ts';
import { detailOf } from '../coverage.ts';
import { stallsOf } from './blockedArrival.ts';
import { labelTime } from './labelTime.ts';
import { stretchesIn, stretchesOf } from './stretches.ts';
import type { TimeParts } from './timeParts.ts';

export class Delays {
  readonly #trace: Trace;
  readonly #parts: TimeParts;
  /** By row of the stretches: by how much the number of waiting activities changes there. */
  readonly #changes = new Map<number, number>();

  constructor(trace: Trace, parts: TimeParts) {
    this.#trace = trace;
    this.#parts = parts;
  }

  /** Returns how long the thread ran in that time. */
  add(thread: ThreadIndex, fromNs: Nanoseconds, toNs: Nanoseconds): Nanoseconds {
    if (!(toNs > fromNs)) return 0;
    const table = stretchesOf(this.#trace);
    const { first, end } = stretchesIn(this.#trace, thread, fromNs, toNs);
    if (first >= end) return 0;
    const last = end - 1;
    for (const row of first === last ? [first] : [first, last])
      this.#parts.addCode('blocked', table.slice[row], Math.max(fromNs, table.fromNs[row]), Math.min(toNs, table.toNs[row]));
    if (first + 1 < last) {
      this.#changes.set(first + 1, (this.#changes.get(first + 1) ?? 0) + 1);
      this.#changes.set(last, (this.#changes.get(last) ?? 0) - 1);
    }
    return busyTime(this.#trace, thread, fromNs, toNs);
  }

  /** Adds the stalls in a time whose code has no slices, as at level `watch`. Returns their length. */
  addUnrecorded(thread: ThreadIndex, fromNs: Nanoseconds, toNs: Nanoseconds): Nanoseconds {
    const trace = this.#trace;
    const stalls = stallsOf(trace)[thread];
    if (stalls.length === 0 || detailOf(trace, thread, fromNs, toNs) === 'full') return 0;
    const { startNs, endNs } = trace.spans;
    const first = countBefore(stalls.length, (at) => endNs.at(stalls[at]) <= fromNs);
    const end = countBefore(stalls.length, (at) => startNs.at(stalls[at]) < toNs);
    let totalNs = 0;
    for (const stall of stalls.slice(first, end)) {
      const within = { startNs: Math.max(fromNs, startNs.at(stall)), endNs: Math.min(toNs, endNs.at(stall) || toNs) };
      const step = { what: 'blocked', name: '', location: null, thread, ...within, row: null, chain: null } as const;
      for (const { label, ...range } of labelTime(trace, step))
        this.#parts.add(label, { thread, row: { kind: 'span', index: stall }, ...range });
      totalNs += within.endNs - within.startNs;
    }
    return totalNs;
  }

  /** Adds the stretches that lie wholly within delays. Call it once, after the last {@link add}. */
  finish(): void {
    const table = stretchesOf(this.#trace);
    const rows = Uint32Array.from(this.#changes.keys()).sort();
    let waiting = 0;
    for (const [at, first] of rows.entries()) {
      waiting += this.#changes.get(first)!;
      for (let row = first; waiting > 0 && row < rows[at + 1]; row++)
        this.#parts.addCode('blocked', table.slice[row], table.fromNs[row], table.toNs[row], waiting);
    }
  }
}
