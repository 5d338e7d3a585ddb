// The tasks of one function on one thread, arranged in rows. Rows are built when they are first needed, and grow with the trace.

import { countBefore } from '../../model/columns/binarySearch.ts';
import { IntegerColumn } from '../../model/columns/integerColumn.ts';
import { orderByTime } from '../../model/columns/orderByTime.ts';
import type { Column, TaskIndex } from '../../model/trace/indexes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { GrowingTrack } from '../tracks/growingTrack.ts';
import type { Intervals, Track } from '../tracks/track.ts';
import { Concurrency } from './concurrency.ts';
import { TaskPacking } from './taskPacking.ts';

/** Maximum number of rows of a group with one row per task. The last row shows all remaining tasks. */
const maxTaskRows = 2_000;
/**
 * Some tasks are recorded long after their creation, so packing them as they come can need more rows. A group is therefore packed again
 * whenever it has grown by this factor, which takes amortized constant time per task.
 */
const repackGrowth = 1.25;
/** Smaller groups are packed again after each change. */
const minIncrementalTasks = 200;

/** How a group is shown: on one row, packed into as few rows as possible, or with one row per task. */
export type Grouping = 'collapsed' | 'packed' | 'oneTaskPerRow';

export const trackKinds = ['slices', 'waits'] as const;
type TrackKind = (typeof trackKinds)[number];
type RowTracks = Readonly<Record<TrackKind, GrowingTrack>>;

export interface TaskIntervals extends Readonly<Record<TrackKind, Intervals>> {
  readonly trace: Trace;
  readonly positionInGroup: Uint32Array;
}

/** Rows are numbered from 0 within the group. */
export class TaskGroup {
  /** Ascending. */
  readonly tasks: TaskIndex[];
  #source: TaskIntervals;
  #packing: TaskPacking | null = null;
  #countAtLastRepack = 0;
  #byCreation: Uint32Array | undefined;
  #waiting: Concurrency | null = null;
  /** The rows that have been visible. */
  #tracks: Partial<Record<Grouping, RowTracks[] | undefined>> = {};
  /** Slices and waits that are not on these rows yet. */
  #added: Record<TrackKind, number[]> | null = null;

  constructor(source: TaskIntervals, tasks: TaskIndex[]) {
    this.#source = source;
    this.tasks = tasks;
  }

  /** Changes to a later snapshot. The caller then adds its new slices and waits. */
  advance(source: TaskIntervals): void {
    this.#source = source;
  }

  add(kind: TrackKind, item: number): void {
    this.#added ??= { slices: [], waits: [] };
    (kind === 'slices' ? this.#added.slices : this.#added.waits).push(item);
  }

  /** Reactions and sockets are added when they first run, so this can differ from {@link tasks}. O(tasks) after a change. */
  get byCreation(): Uint32Array {
    if (this.#byCreation?.length !== this.tasks.length)
      this.#byCreation = orderByTime(this.#source.trace.tasks.createdNs, new Uint32Array(this.tasks));
    return this.#byCreation;
  }

  /** The position of a task in {@link byCreation}. */
  ordinalOf(task: TaskIndex): number {
    const { byCreation } = this;
    return countBefore(byCreation.length, (at) => this.#isCreatedBefore(byCreation[at], task));
  }

  get hasRun(): boolean {
    return this.tasks.some((task) => this.#source.trace.tasks.lastSlice[task] >= 0);
  }

  /** How many of the tasks wait at each time. The first call takes O(n log n) for n waits. */
  get waiting(): Concurrency {
    this.#catchUp();
    if (this.#waiting === null) {
      const { tasks, waits } = this.#source.trace;
      this.#waiting = new Concurrency();
      for (const task of this.tasks) for (let wait = tasks.lastWait[task]; wait >= 0; wait = waits.previous[wait]) this.#waiting.add(wait);
    }
    this.#waiting.update(this.#source.waits);
    return this.#waiting;
  }

  rowCount(grouping: Grouping): number {
    if (grouping === 'collapsed' || this.tasks.length === 1) return 1;
    return grouping === 'packed' ? this.#packed().rowCount : Math.min(maxTaskRows, this.tasks.length);
  }

  rowInGroup(task: TaskIndex, grouping: Grouping): number {
    return this.#rowsByTask(grouping)(task);
  }

  /** The first call for a grouping takes O(slices and waits of the group). Null if there is no such row. */
  trackOf(kind: TrackKind, row: number, grouping: Grouping): Track | null {
    this.#catchUp();
    this.#tracks[grouping] ??= this.#distribute(grouping);
    return this.#tracks[grouping][row]?.[kind].build(this.#source[kind]) ?? null;
  }

  #isCreatedBefore(task: TaskIndex, other: TaskIndex): boolean {
    const { createdNs } = this.#source.trace.tasks;
    return (createdNs.at(task) - createdNs.at(other) || task - other) < 0;
  }

  #rowsByTask(grouping: Grouping): (task: TaskIndex) => number {
    if (grouping === 'collapsed') return () => 0;
    if (grouping === 'oneTaskPerRow') {
      const shared = this.byCreation.at(maxTaskRows - 1);
      return (task) => (shared === undefined || this.#isCreatedBefore(task, shared) ? this.ordinalOf(task) : maxTaskRows - 1);
    }
    const packing = this.#packed();
    return (task) => packing.rowAt(this.#source.positionInGroup[task]);
  }

  #packed(): TaskPacking {
    this.#catchUp();
    if (this.#packing === null) this.#countAtLastRepack = this.tasks.length;
    this.#packing ??= new TaskPacking();
    this.#packing.add(this.#source.trace, this.tasks);
    return this.#packing;
  }

  #distribute(grouping: Grouping): RowTracks[] {
    const { tasks, slices, waits } = this.#source.trace;
    const rows: RowTracks[] = [];
    const rowOf = this.#rowsByTask(grouping);
    const stack = new IntegerColumn();
    for (const task of this.tasks) {
      const row = tracksAt(rows, rowOf(task));
      addChain(row.slices, slices.previous, tasks.lastSlice[task], stack);
      addChain(row.waits, waits.previous, tasks.lastWait[task], stack);
    }
    stack.clear();
    return rows;
  }

  #catchUp(): void {
    const added = this.#added;
    if (added === null) return;
    this.#added = null;
    for (const wait of added.waits) this.#waiting?.add(wait);
    // A new task may belong before others.
    this.#tracks.oneTaskPerRow = undefined;
    if (this.#needsRepacking(added)) this.#repack();
    const { slices, waits } = this.#source.trace;
    for (const [grouping, rows] of Object.entries(this.#tracks) as [Grouping, RowTracks[] | undefined][]) {
      if (rows === undefined) continue;
      const rowOf = this.#rowsByTask(grouping);
      for (const slice of added.slices) tracksAt(rows, rowOf(slices.task[slice])).slices.add(slice);
      for (const wait of added.waits) tracksAt(rows, rowOf(waits.task[wait])).waits.add(wait);
    }
  }

  /** A task that had ended can continue, such as an interval or a socket. */
  #needsRepacking(added: Record<TrackKind, number[]>): boolean {
    const packing = this.#packing;
    if (packing === null) return false;
    if (this.tasks.length < minIncrementalTasks || this.tasks.length > this.#countAtLastRepack * repackGrowth) return true;
    const canGrow = (task: TaskIndex): boolean => packing.canGrow(task, this.#source.positionInGroup[task]);
    const { slices, waits } = this.#source.trace;
    return added.slices.some((slice) => !canGrow(slices.task[slice])) || added.waits.some((wait) => !canGrow(waits.task[wait]));
  }

  /** Keeps the tracks unless a task moves to another row. */
  #repack(): void {
    const before = this.#packing!;
    this.#packing = null;
    if (!this.#packed().continues(before)) this.#tracks.packed = undefined;
  }
}

/** Adds `last` and the rows before it, the first one first. Overwrites `stack`. */
function addChain(track: GrowingTrack, previous: Column<number>, last: number, stack: IntegerColumn): void {
  let count = 0;
  for (let row = last; row >= 0; row = previous[row]) {
    if (count === stack.length) stack.push(0);
    stack.set(count++, row);
  }
  while (count > 0) track.add(stack.at(--count));
}

function tracksAt(rows: RowTracks[], row: number): RowTracks {
  rows[row] ??= { slices: new GrowingTrack(), waits: new GrowingTrack() };
  return rows[row];
}
