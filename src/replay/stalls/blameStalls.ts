// Attributes each stall to the task that ran for most of it, by self time.

import { spanCode } from '../../model/codes.ts';
import { countBefore } from '../../model/columns/binarySearch.ts';
import { IntegerColumn } from '../../model/columns/integerColumn.ts';
import type { SliceTable, SpanTable, TaskTable } from '../../model/trace/trace.ts';

type Slices = Omit<SliceTable, 'previous'>;
type Tasks = Pick<TaskTable, 'count' | 'thread'>;

/** Sets the `task` of every stall: −1 if no task is known to have run during the stall. O(slices × log slices + stalls). */
export function blameStalls(spans: SpanTable, tasks: Tasks, slices: Slices): void {
  const stalls = new Uint32Array(spans.count).map((_, span) => span).filter((span) => spans.kind[span] === spanCode.stall);
  if (stalls.length === 0) return;
  stalls.sort((a, b) => spans.thread[a] - spans.thread[b] || spans.startNs.at(a) - spans.startNs.at(b));
  for (const stall of stalls) spans.task[stall] = -1;
  /** By thread: the first stall that a slice overlaps, and all slices that overlap stalls. */
  const threads = new Map<number, { readonly firstStall: number; readonly ran: number[] }>();
  const minNs = stalls.reduce((least, stall) => Math.min(least, spans.endNs.at(stall) - spans.startNs.at(stall)), Infinity) / 2;
  const ranNs = timesByTask(tasks, slices);
  for (const slice of slicesOfSuspects(tasks, slices, ranNs, minNs)) {
    const thread = tasks.thread[slices.task[slice]];
    const at = firstEndingAfter(spans, stalls, thread, slices.startNs.at(slice));
    if (spans.thread[stalls[at]] !== thread || spans.startNs.at(stalls[at]) >= slices.endNs.at(slice)) continue;
    const known = threads.get(thread);
    if (known === undefined) threads.set(thread, { firstStall: firstEndingAfter(spans, stalls, thread, -1), ran: [slice] });
    else known.ran.push(slice);
  }
  ranNs.fill(0);
  for (const { firstStall, ran } of threads.values()) {
    const blame = new StallBlame(spans, stalls, firstStall, ranNs);
    visitSelfTimes(slices, ran, (task, fromNs, toNs) => blame.add(task, fromNs, toNs));
    blame.finish();
  }
}

/** Including the calls that a task has made. */
function timesByTask(tasks: Tasks, slices: Slices): Float64Array {
  const ranNs = new Float64Array(tasks.count);
  for (let slice = 0; slice < slices.count; slice++) ranNs[slices.task[slice]] += slices.endNs.at(slice) - slices.startNs.at(slice);
  return ranNs;
}

/** Few tasks have run for `minNs` in all. Their self times follow from their slices, and from the slices directly on top of these. */
function slicesOfSuspects(tasks: Tasks, slices: Slices, ranNs: Float64Array, minNs: number): Uint32Array {
  const found = new IntegerColumn();
  /** By thread and depth: whether the latest slice belongs to a suspect. */
  const stacks: boolean[][] = [];
  for (let slice = 0; slice < slices.count; slice++) {
    const task = slices.task[slice];
    const depth = slices.depth[slice];
    stacks[tasks.thread[task]] ??= [];
    const isSuspect = stacks[tasks.thread[task]];
    isSuspect[depth] = !(ranNs[task] < minNs);
    if (isSuspect[depth] || (depth > 0 && isSuspect[depth - 1])) found.push(slice);
  }
  return found.drain();
}

/** The first stall of `thread` that ends after `time`. Stalls are ordered by thread, then start, and don't overlap. */
function firstEndingAfter(spans: SpanTable, stalls: Uint32Array, thread: number, time: number): number {
  return countBefore(stalls.length, (at) => {
    const stall = stalls[at];
    return spans.thread[stall] < thread || (spans.thread[stall] === thread && spans.endNs.at(stall) <= time);
  });
}

/** Visits the intervals in which a task ran, without those of the tasks that it called. In order of time. `ran`: slices of one thread. */
function visitSelfTimes(slices: Slices, ran: number[], visit: (task: number, fromNs: number, toNs: number) => void): void {
  const running: number[] = [];
  let now = 0;
  const runUntil = (timeNs: number): void => {
    if (running.length > 0 && timeNs > now) visit(slices.task[running.at(-1)!], now, timeNs);
    now = Math.max(now, timeNs);
  };
  const endUntil = (timeNs: number): void => {
    for (let last = running.at(-1); last !== undefined && slices.endNs.at(last) <= timeNs; last = running.at(-1)) {
      runUntil(slices.endNs.at(last));
      running.pop();
    }
  };
  ran.sort((a, b) => slices.startNs.at(a) - slices.startNs.at(b) || slices.depth[a] - slices.depth[b]);
  for (const slice of ran) {
    endUntil(slices.startNs.at(slice));
    runUntil(slices.startNs.at(slice));
    running.push(slice);
  }
  endUntil(Infinity);
}

/** Sums up which tasks ran during the stalls of one thread. */
class StallBlame {
  readonly #spans: SpanTable;
  readonly #stalls: Uint32Array;
  readonly #thread: number;
  /** Index in `#stalls` of the stall that {@link #ranNs} is for. */
  #at: number;
  /** By task. It is zero for all but {@link #tasks}. */
  readonly #ranNs: Float64Array;
  #tasks: number[] = [];

  constructor(spans: SpanTable, stalls: Uint32Array, first: number, ranNs: Float64Array) {
    this.#ranNs = ranNs;
    this.#spans = spans;
    this.#stalls = stalls;
    this.#thread = spans.thread[stalls[first]];
    this.#at = first;
  }

  /** Call it in order of time. */
  add(task: number, fromNs: number, toNs: number): void {
    const { thread, startNs, endNs } = this.#spans;
    for (; ; this.finish()) {
      const stall = this.#stalls[this.#at];
      if (stall === undefined || thread[stall] !== this.#thread || startNs.at(stall) >= toNs) return;
      const length = Math.min(toNs, endNs.at(stall)) - Math.max(fromNs, startNs.at(stall));
      if (length > 0) {
        if (this.#ranNs[task] === 0) this.#tasks.push(task);
        this.#ranNs[task] += length;
      }
      if (endNs.at(stall) > toNs) return;
    }
  }

  /**
   * Attributes the current stall to the task that certainly used half of its CPU time, even if the thread waited for a CPU only during this
   * task. Continues with the next stall.
   */
  finish(): void {
    const stall = this.#stalls[this.#at++];
    if (stall === undefined || this.#spans.thread[stall] !== this.#thread) return;
    const { startNs, endNs, waitedNs } = this.#spans;
    const minimumNs = (endNs.at(stall) - startNs.at(stall) + waitedNs[stall]) / 2;
    let longestNs = 0;
    for (const task of this.#tasks) {
      if (this.#ranNs[task] > longestNs && this.#ranNs[task] >= minimumNs) {
        longestNs = this.#ranNs[task];
        this.#spans.task[stall] = task;
      }
      this.#ranNs[task] = 0;
    }
    this.#tasks = [];
  }
}
