// The slices and waits of a task.

import { taskCode } from '../codes.ts';
import { countBefore, createFingerSearch } from '../columns/binarySearch.ts';
import type { RowList } from '../columns/selectRows.ts';
import type { ResourceKind } from '../kinds/resourceKinds.ts';
import { resourceKinds } from '../kinds/resourceKinds.ts';
import type { Nanoseconds } from '../units.ts';
import { type WaitReason, waitReasons } from '../vocabulary.ts';
import type { Column, SliceIndex, TaskIndex, WaitIndex } from './indexes.ts';
import { runOf } from './runs.ts';
import type { Trace } from './trace.ts';

/** Shorter lists are faster to build than to look up. */
const minCachedRows = 16;
/** A typed array is slower to create than an array, but needs half the memory. */
const minTypedRows = 256;
/** By table, then by the last row of a task. Each snapshot of a trace has its own table objects. */
const cachedLists = new WeakMap<object, Map<number, RowList<number>>>();
/** Most readers follow a task in order of time. */
const countStartedSlices = createFingerSearch();
const countEndedWaits = createFingerSearch();

/** In order of time. O(slices of the task) for the first call. */
export function slicesOf({ tasks, slices }: Pick<Trace, 'tasks' | 'slices'>, task: TaskIndex): RowList<SliceIndex> {
  return listUpTo(slices, tasks.lastSlice[task]!);
}

/** In order of time. O(waits of the task) for the first call. */
export function waitsOf({ tasks, waits }: Trace, task: TaskIndex): RowList<WaitIndex> {
  return listUpTo(waits, tasks.lastWait[task]!);
}

export type TaskStep = { readonly kind: 'slice'; readonly index: SliceIndex } | { readonly kind: 'wait'; readonly index: WaitIndex };

/** The slices and waits of a task in order of time. `at` and `positionOf` are binary searches. */
export interface TaskHistory extends Iterable<TaskStep> {
  readonly length: number;
  /** Undefined outside of the history. */
  at(position: number): TaskStep | undefined;
  positionOf(step: TaskStep): number;
}

export function historyOf(trace: Trace, task: TaskIndex): TaskHistory {
  const [slices, waits] = [slicesOf(trace, task), waitsOf(trace, task)];
  const isBefore = (slice: number, wait: number): boolean => trace.slices.endNs.at(slices[slice]!) <= trace.waits.startNs.at(waits[wait]!);
  const slicesBefore = (wait: number): number => countBefore(slices.length, (at) => isBefore(at, wait));
  return {
    length: slices.length + waits.length,
    *[Symbol.iterator]() {
      for (let slice = 0, wait = 0; slice < slices.length || wait < waits.length;) {
        const isSlice = wait === waits.length || (slice < slices.length && isBefore(slice, wait));
        yield isSlice ? { kind: 'slice', index: slices[slice++]! } : { kind: 'wait', index: waits[wait++]! };
      }
    },
    at(position) {
      const wait = countBefore(waits.length, (at) => at + slicesBefore(at) < position);
      if (wait < waits.length && wait + slicesBefore(wait) === position) return { kind: 'wait', index: waits[wait]! };
      const index = slices[position - wait];
      return index === undefined ? undefined : { kind: 'slice', index };
    },
    positionOf({ kind, index }) {
      const rows = kind === 'slice' ? slices : waits;
      const own = countBefore(rows.length, (at) => rows[at]! < index);
      return own + (kind === 'wait' ? slicesBefore(own) : countBefore(waits.length, (at) => slicesBefore(at) <= own));
    },
  };
}

/** The wait that has not ended; −1 if there is none. */
export function openWaitOf({ tasks, waits }: Trace, task: TaskIndex): WaitIndex {
  const wait = tasks.lastWait[task]!;
  return wait >= 0 && Number.isNaN(waits.endNs.at(wait)) ? wait : -1;
}

/** The task's last slice that started at or before `atNs`; −1 if there is none. */
export function lastSliceBy(trace: Trace, task: TaskIndex, atNs: Nanoseconds): SliceIndex {
  // Most tasks run only once or twice, and need no list.
  const last = trace.tasks.lastSlice[task]!;
  if (last >= 0 && trace.slices.startNs.at(last) <= atNs) return last;
  const own = slicesOf(trace, task);
  return own[countStartedSlices(own.length, (at) => trace.slices.startNs.at(own[at]!) <= atNs) - 1] ?? -1;
}

/** The task's first slice that started after `atNs`; −1 if there is none. */
export function firstSliceAfter(trace: Trace, task: TaskIndex, atNs: Nanoseconds): SliceIndex {
  const own = slicesOf(trace, task);
  return own[countBefore(own.length, (at) => trace.slices.startNs.at(own[at]!) <= atNs)] ?? -1;
}

/** The task's last wait that ended at or before `atNs`; −1 if there is none. */
export function lastWaitEndedBy(trace: Trace, task: TaskIndex, atNs: Nanoseconds): WaitIndex {
  const last = trace.tasks.lastWait[task]!;
  if (last >= 0 && trace.waits.endNs.at(last) <= atNs) return last;
  const own = waitsOf(trace, task);
  // The end of an open wait is NaN, which compares false.
  return own[countEndedWaits(own.length, (at) => trace.waits.endNs.at(own[at]!) <= atNs) - 1] ?? -1;
}

/** The task's first wait that has not ended at `atNs`; −1 if there is none. */
export function waitAt(trace: Trace, task: TaskIndex, atNs: Nanoseconds): WaitIndex {
  const own = waitsOf(trace, task);
  return own[countBefore(own.length, (at) => trace.waits.endNs.at(own[at]!) <= atNs)] ?? -1;
}

/** The latest known time of a task; the end of the trace while it still waits. */
export function taskEnd({ header, tasks, slices, waits }: Trace, task: TaskIndex): Nanoseconds {
  const slice = tasks.lastSlice[task]!;
  const wait = tasks.lastWait[task]!;
  const waitEndNs = wait < 0 ? 0 : waits.endNs.at(wait);
  return Math.max(
    tasks.createdNs.at(task),
    tasks.settledNs.at(task) || 0,
    slice < 0 ? 0 : slices.endNs.at(slice),
    Number.isNaN(waitEndNs) ? runOf({ header }, tasks.thread[task]!).durationNs : waitEndNs,
  );
}

/** The row of a wait in {@link Trace.aggregates}; −1 if it is not a wait for several promises. O(log rows). */
export function aggregateOfWait({ aggregates }: Trace, wait: WaitIndex): number {
  const row = countBefore(aggregates.count, (at) => aggregates.wait[at]! < wait);
  return aggregates.wait[row] === wait ? row : -1;
}

function listUpTo(table: { readonly previous: Column<number> }, last: number): RowList<number> {
  const cached = cachedLists.get(table);
  const known = cached?.get(last);
  if (known !== undefined) return known;
  let length = 0;
  for (let row = last; row >= 0; row = table.previous[row]!) length++;
  // A list that grows would leave twice its size as garbage.
  const rows = length < minTypedRows ? new Array<number>(length) : new Uint32Array(length);
  for (let row = last; row >= 0; row = table.previous[row]!) rows[--length] = row;
  if (rows.length >= minCachedRows) cachedLists.set(table, (cached ?? new Map()).set(last, rows));
  return rows;
}

/** `none` for the index −1. */
export function resourceOf({ tasks }: Pick<Trace, 'tasks'>, task: TaskIndex): ResourceKind {
  return resourceKinds[tasks.resource[task] ?? 0]!;
}

/** The reason of a wait as the source spells it. */
export function keywordOfWait({ waits, tasks }: Trace, wait: WaitIndex): WaitReason {
  const reason = waitReasons[waits.reason[wait]!]!;
  return reason === 'await' && tasks.kind[waits.task[wait]!] === taskCode.generator ? 'yield' : reason;
}
