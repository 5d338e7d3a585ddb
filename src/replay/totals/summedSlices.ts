// Adds up slices as they end, instead of storing them. Has one row per position on the stack, which contains the current slice.

import { countBefore } from '../../model/columns/binarySearch.ts';
import type { RowReplacer } from '../rows/rowReplacer.ts';
import { SliceRows } from '../rows/runRows.ts';
import type { TaskSums } from './taskSums.ts';

/** A time range whose slices are kept. */
export interface Window {
  readonly startNs: number;
  readonly endNs: number;
}

export class SummedSlices extends SliceRows {
  count = 0;
  /** Total duration of the slices at the bottom of the stack. */
  runningNs = 0;
  /** The slices in the windows, ordered by end. */
  readonly kept: SliceRows = new SliceRows();
  readonly #tasks: TaskSums;
  readonly #fromNs: number;
  readonly #windows: readonly Window[];

  /**
   * @param fromNs - start of the time that counts for {@link runningNs}
   * @param windows - ordered by start, without overlaps
   */
  constructor(tasks: TaskSums, fromNs: number, windows: readonly Window[]) {
    super();
    this.#fromNs = fromNs;
    this.#tasks = tasks;
    this.#windows = windows;
  }

  override get added(): number {
    return this.count;
  }

  override add(task: number, startNs: number, depth: number): number {
    this.count++;
    if (Number.isNaN(this.#tasks.startedNs[task])) this.#tasks.startedNs[task] = startNs;
    if (depth === this.length) return super.add(task, startNs, depth);
    this.task[depth] = task;
    this.startNs[depth] = startNs;
    this.endNs[depth] = Number.NaN;
    return depth;
  }

  override end(row: number, endNs: number): void {
    this.endNs[row] = endNs;
    const task = this.task[row];
    const startNs = this.startNs[row];
    this.#tasks.runningNs[task] += endNs - startNs;
    if (row === 0) this.runningNs += Math.max(0, endNs - Math.max(startNs, this.#fromNs));
    else this.#tasks.runningNs[this.task[row - 1]] -= endNs - startNs;
    if (this.#windows.length > 0 && this.#isInWindow(startNs, endNs)) this.kept.end(this.kept.add(task, startNs, row), endNs);
  }

  replaceRows({ task }: RowReplacer): void {
    for (let row = 0; row < this.length; row++) if (Number.isNaN(this.endNs[row])) this.task[row] = task(this.task[row]);
    for (let row = 0; row < this.kept.length; row++) this.kept.task[row] = task(this.kept.task[row]);
  }

  #isInWindow(startNs: number, endNs: number): boolean {
    const next = countBefore(this.#windows.length, (position) => this.#windows[position].endNs <= startNs);
    return next < this.#windows.length && this.#windows[next].startNs < endNs;
  }
}
