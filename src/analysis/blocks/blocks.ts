// Blocks: the slices at the bottom of a thread's stack. A thread runs one at a time, so they are the nodes of the graph of waits.

import { eventCode, taskCode } from '../../model/codes.ts';
import { countBefore, createFingerSearch } from '../../model/columns/binarySearch.ts';
import { lengthenColumn } from '../../model/columns/lengthenColumn.ts';
import type { RowList } from '../../model/columns/selectRows.ts';
import type { EventIndex, SliceIndex, TaskIndex, ThreadIndex, WaitIndex } from '../../model/trace/indexes.ts';
import { lastSliceBy, lastWaitEndedBy } from '../../model/trace/taskHistory.ts';
import { threadOfEvent } from '../../model/trace/threadEvents.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { growingPerTrace, oncePerTrace } from '../oncePerTrace.ts';

/** A microtask or a continuation follows the code that made it ready within this time. */
export const maxBreakNs: Nanoseconds = 1e6;

const [countBlocksUpTo, countBlocksBefore] = [createFingerSearch(), createFingerSearch()];

const countEarlierBlocks = createFingerSearch();

/** A moment within a block. */
export interface Point {
  readonly block: SliceIndex;
  readonly atNs: Nanoseconds;
}

/** By thread, in order of time. O(new slices); the other functions are binary searches in the result. */
export const blocksOf: (trace: Trace) => readonly RowList<SliceIndex>[] = growingPerTrace<readonly Uint32Array[]>((trace, earlier = []) => {
  const { count, depth } = trace.slices;
  const first = earlier.reduce((most, own) => Math.max(most, (own.at(-1) ?? -1) + 1), 0);
  const lengths = trace.threads.map((_, thread) => earlier[thread]?.length ?? 0);
  const next = [...lengths];
  for (let slice = first; slice < count; slice++) if (depth[slice] === 0) lengths[threadOfSlice(trace, slice)]++;
  const blocks = lengths.map((length, thread) => lengthenColumn(earlier[thread] ?? new Uint32Array(), length));
  for (let slice = first; slice < count; slice++) {
    const thread = depth[slice] === 0 ? threadOfSlice(trace, slice) : -1;
    if (thread >= 0) blocks[thread][next[thread]++] = slice;
  }
  return blocks;
});

export function threadOfSlice({ tasks, slices }: Trace, slice: SliceIndex): ThreadIndex {
  return tasks.thread[slices.task[slice]];
}

/** By a slice that is followed by one of another thread: the next one of its own thread. */
const continuations = oncePerTrace((trace) => {
  const next = new Map<SliceIndex, SliceIndex>();
  const last = new Int32Array(trace.threads.length).fill(-1);
  for (let slice = 0; slice < trace.slices.count; slice++) {
    const thread = threadOfSlice(trace, slice);
    if (last[thread] >= 0 && last[thread] !== slice - 1) next.set(last[thread], slice);
    last[thread] = slice;
  }
  return next;
});

/** The slice that starts next in the same block; −1 if there is none. O(1), however many slices of other threads are between them. */
export function nextInBlock(trace: Trace, slice: SliceIndex): SliceIndex {
  const { count, depth } = trace.slices;
  if (slice + 1 === count) return -1;
  const next = threadOfSlice(trace, slice + 1) === threadOfSlice(trace, slice) ? slice + 1 : continuations(trace).get(slice);
  return next === undefined || depth[next] === 0 ? -1 : next;
}

/** The block that contains a slice, or the one `offset` places later on its thread; −1 if there is none. */
export function blockOf(trace: Trace, slice: SliceIndex, offset = 0): SliceIndex {
  if (offset === 0 && trace.slices.depth[slice] === 0) return slice;
  const own = blocksOf(trace)[threadOfSlice(trace, slice)];
  return own[countBlocksUpTo(own.length, (at) => own[at] <= slice) - 1 + offset] ?? -1;
}

export function endOfBlock({ slices }: Trace, block: SliceIndex): Point | null {
  return block < 0 ? null : { block, atNs: slices.endNs.at(block) };
}

/** The wait that ended at the start of a slice; −1 if there is none. */
export function waitBefore(trace: Trace, slice: SliceIndex): WaitIndex {
  const { slices, waits } = trace;
  const wait = lastWaitEndedBy(trace, slices.task[slice], slices.startNs.at(slice));
  return wait >= 0 && waits.endNs.at(wait) === slices.startNs.at(slice) ? wait : -1;
}

/** The wait of the generator that a callback resumes first, and for which it has therefore run; −1 if there is none. */
export function yieldEndedIn(trace: Trace, block: SliceIndex): WaitIndex {
  const { tasks, slices } = trace;
  const first = nextInBlock(trace, block);
  return first >= 0 && tasks.kind[slices.task[first]] === taskCode.generator ? waitBefore(trace, first) : -1;
}

/** The block that its task starts at the end of a wait; −1 if there is none. It is fastest for waits in order of time. */
export function blockAfter(trace: Trace, wait: WaitIndex): SliceIndex {
  const { slices, waits, tasks } = trace;
  const endNs = waits.endNs.at(wait);
  const own = blocksOf(trace)[tasks.thread[waits.task[wait]]];
  const next = own[countEarlierBlocks(own.length, (at) => slices.startNs.at(own[at]) < endNs)];
  if (next === undefined || slices.startNs.at(next) !== endNs) return -1;
  if (slices.task[next] === waits.task[wait] && slices.endNs.at(next) > endNs) return next;
  // Several slices start at this time.
  const slice = pointOfTask(trace, waits.task[wait], endNs)?.block ?? -1;
  return slice >= 0 && waitBefore(trace, slice) === wait ? slice : -1;
}

/** The last moment up to `atNs` at which the thread ran. */
export function pointOfThread(trace: Trace, thread: ThreadIndex, atNs: Nanoseconds): Point | null {
  const { startNs, endNs } = trace.slices;
  const own = blocksOf(trace)[thread];
  const block = own[countBefore(own.length, (at) => startNs.at(own[at]) < atNs) - 1];
  return block === undefined ? null : { block, atNs: Math.min(atNs, endNs.at(block)) };
}

/** Like {@link pointOfThread}. Adjacent blocks can share a time, so a block in which the task ran is preferred. */
export function pointOfTask(trace: Trace, task: TaskIndex, atNs: Nanoseconds): Point | null {
  const slice = lastSliceBy(trace, task, atNs);
  const block = slice >= 0 && trace.slices.endNs.at(slice) >= atNs ? blockOf(trace, slice) : -1;
  return block >= 0 ? { block, atNs } : pointOfThread(trace, trace.tasks.thread[task], atNs);
}

/** The task that performed an event. For the creation of a task, that is its parent. */
export function actorOf(trace: Trace, event: EventIndex): TaskIndex {
  const task = trace.events.task[event];
  return task >= 0 && trace.events.kind[event] === eventCode.create ? trace.tasks.parent[task] : task;
}

export function pointOfEvent(trace: Trace, event: EventIndex): Point | null {
  if (event < 0) return null;
  const task = actorOf(trace, event);
  const atNs = trace.events.timeNs.at(event);
  return task < 0 ? pointOfThread(trace, threadOfEvent(trace, event), atNs) : pointOfTask(trace, task, atNs);
}

/** In the order of {@link blocksOf}: how long the thread had run before each block. Only the last block of a thread can still grow. */
const busyBefore = growingPerTrace<readonly Float64Array[]>((trace, earlier = []) => {
  const { startNs, endNs } = trace.slices;
  return blocksOf(trace).map((own, thread) => {
    const before = lengthenColumn(earlier[thread] ?? new Float64Array(), own.length);
    for (let at = earlier[thread]?.length || 1; at < own.length; at++)
      before[at] = before[at - 1] + endNs.at(own[at - 1]) - startNs.at(own[at - 1]);
    return before;
  });
});

/** How long a thread ran between two times. */
export function busyTime(trace: Trace, thread: ThreadIndex, fromNs: Nanoseconds, toNs: Nanoseconds): Nanoseconds {
  return busyTimeUntil(trace, thread, toNs) - busyTimeUntil(trace, thread, fromNs);
}

export function busyTimeUntil(trace: Trace, thread: ThreadIndex, atNs: Nanoseconds): Nanoseconds {
  const { startNs, endNs } = trace.slices;
  const own = blocksOf(trace)[thread];
  const last = countBlocksBefore(own.length, (at) => startNs.at(own[at]) < atNs) - 1;
  return last < 0 ? 0 : busyBefore(trace)[thread][last] + Math.min(atNs, endNs.at(own[last])) - startNs.at(own[last]);
}

/** {@link busyTimeUntil} for times in ascending order. It searches only when a time has passed the start of another block. */
export class BusyCursor {
  readonly #slices: Trace['slices'];
  readonly #blocks: RowList<SliceIndex>;
  readonly #before: Float64Array;
  /** The last block that has started. */
  #last = -1;
  #startNs = 0;
  #endNs = 0;
  #nextStartNs = -Infinity;

  constructor(trace: Trace, thread: ThreadIndex) {
    this.#slices = trace.slices;
    this.#blocks = blocksOf(trace)[thread];
    this.#before = busyBefore(trace)[thread];
  }

  busyUntil(atNs: Nanoseconds): Nanoseconds {
    if (atNs >= this.#nextStartNs) this.#advance(atNs);
    return this.#last < 0 ? 0 : this.#before[this.#last] + Math.min(atNs, this.#endNs) - this.#startNs;
  }

  /** When a block next starts or ends, after the time of the last call of {@link busyUntil}. */
  nextChange(atNs: Nanoseconds): Nanoseconds {
    return atNs < this.#endNs ? Math.min(this.#endNs, this.#nextStartNs) : this.#nextStartNs;
  }

  /** Doubles its stride and then halves it: O(log blocks that are passed). */
  #advance(atNs: Nanoseconds): void {
    let stride = 1;
    for (; this.#startOf(this.#last + stride) <= atNs; stride *= 2) this.#last += stride;
    for (stride >>= 1; stride > 0; stride >>= 1) if (this.#startOf(this.#last + stride) <= atNs) this.#last += stride;
    this.#nextStartNs = this.#startOf(this.#last + 1);
    if (this.#last < 0) return;
    this.#startNs = this.#startOf(this.#last);
    this.#endNs = this.#slices.endNs.at(this.#blocks[this.#last]);
  }

  #startOf(at: number): Nanoseconds {
    return at < this.#blocks.length ? this.#slices.startNs.at(this.#blocks[at]) : Infinity;
  }
}
