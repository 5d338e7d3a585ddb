// Reads the rows of `--variables`: their spots and values, the operands of an expression, and the calls that it has made.

import { shapeCode, taskCode } from '../../model/codes.ts';
import { countBefore } from '../../model/columns/binarySearch.ts';
import { type ValueShape, valueShapes } from '../../model/facts/spots.ts';
import type { EventIndex, TaskIndex, ThreadIndex } from '../../model/trace/indexes.ts';
import type { SourceLocation } from '../../model/trace/sourceLocation.ts';
import { threadOfEvent } from '../../model/trace/threadEvents.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { FrameIndex, FrameTable, RecordedValues, Spot, ValueIndex, ValueTable } from '../../model/trace/values.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { RowGroups } from './rowGroups.ts';

const logs = oncePerTrace((trace) => new ValueLog(trace, trace.values!));

/** Null if the trace has no values. O(values) once per trace. */
export function valueLogOf(trace: Trace): ValueLog | null {
  return trace.values === undefined ? null : logs(trace);
}

/** No statement has more rows. It bounds the search in a damaged trace. */
const maxOperands = 10_000;

export class ValueLog {
  readonly trace: Trace;
  readonly recorded: RecordedValues;
  readonly rows: ValueTable;
  readonly frames: FrameTable;
  /** By row: the next one in its frame, or −1. */
  readonly next: Int32Array;
  readonly #byThread: RowGroups;
  readonly #calledAt: RowGroups;
  readonly #frameOfTask: Int32Array;
  #byObject: RowGroups | undefined;
  #byPreview: RowGroups | undefined;
  #bySpot: RowGroups | undefined;

  constructor(trace: Trace, recorded: RecordedValues) {
    const { rows, frames } = recorded;
    this.trace = trace;
    this.recorded = recorded;
    this.rows = rows;
    this.frames = frames;
    this.next = new Int32Array(rows.count).fill(-1);
    for (let row = 0; row < rows.count; row++) if (rows.previous[row] >= 0) this.next[rows.previous[row]] = row;
    this.#byThread = new RowGroups(rows.count, trace.threads.length, (row) => this.threadOf(row));
    this.#calledAt = new RowGroups(frames.count, rows.count, (frame) => frames.calledAt[frame]);
    this.#frameOfTask = new Int32Array(trace.tasks.count).fill(-1);
    for (let frame = frames.count - 1; frame >= 0; frame--) {
      const task = rows.task[frames.first[frame]];
      if (this.functionOf(frame).isAsync || trace.tasks.kind[task] === taskCode.generator) this.#frameOfTask[task] = frame;
    }
  }

  /** The files of which any code has run. O(spots). */
  get files(): readonly string[] {
    return [...new Set(this.recorded.spots.map(({ file }) => file))];
  }

  spotOf(row: ValueIndex): Spot {
    return this.recorded.spots[this.rows.spot[row]];
  }

  /** The `enter` spot, which has the name and the place of the function. */
  functionOf(frame: FrameIndex): Spot {
    return this.spotOf(this.frames.first[frame]).siblings[0];
  }

  shapeOf(row: ValueIndex): ValueShape {
    return valueShapes[this.rows.shape[row]];
  }

  hasValue(row: ValueIndex): boolean {
    return this.rows.preview[row] > 0;
  }

  /** Where an object is only the holder of a field, or is awaited or dropped, its members are left out. */
  previewOf(row: ValueIndex): string {
    return this.recorded.previews[this.rows.preview[row]];
  }

  /** The number of the row's object; 0 for a primitive, and for the row −1. */
  objectOf(row: ValueIndex): number {
    return row >= 0 && this.rows.shape[row] > shapeCode.masked ? this.rows.identity[row] : 0;
  }

  /** The same object, or equal primitives. */
  isSame(a: ValueIndex, b: ValueIndex): boolean {
    const { identity, preview, shape } = this.rows;
    if (a < 0 || b < 0 || !this.hasValue(a) || shape[a] !== shape[b] || identity[a] !== identity[b]) return false;
    return shape[a] > shapeCode.masked || preview[a] === preview[b];
  }

  locationOf(row: ValueIndex): SourceLocation {
    const { file, line, column } = this.spotOf(row);
    return { file, line, column };
  }

  threadOf(row: ValueIndex): ThreadIndex {
    return this.trace.tasks.thread[this.rows.task[row]] ?? 0;
  }

  rowsOfThread(thread: ThreadIndex): Int32Array {
    return this.#byThread.of(thread);
  }

  /** The rows whose value it is. */
  rowsOfObject(object: number): Int32Array {
    this.#byObject ??= new RowGroups(this.rows.count, this.recorded.ownerCount, (row) => this.objectOf(row) || -1);
    return this.#byObject.of(object);
  }

  /** `preview`: a position in `RecordedValues.previews`. */
  rowsOfPreview(preview: number): Int32Array {
    this.#byPreview ??= new RowGroups(this.rows.count, this.recorded.previews.length, (row) => this.rows.preview[row] || -1);
    return this.#byPreview.of(preview);
  }

  /** `spot`: a position in `RecordedValues.spots`. */
  rowsOfSpot(spot: number): Int32Array {
    this.#bySpot ??= new RowGroups(this.rows.count, this.recorded.spots.length, (row) => this.rows.spot[row]);
    return this.#bySpot.of(spot);
  }

  /** Whether a call of the spot's function, or a pass through one of its loops before the spot, was over the budget. O(spots + its calls). */
  isMissed({ siblings, index }: Spot): boolean {
    const isStart = (spot: Spot): boolean =>
      spot.siblings === siblings && spot.index <= index && (spot.role === 'enter' || spot.role === 'pass');
    return this.recorded.spots.some((spot, at) => isStart(spot) && this.rowsOfSpot(at).some((row) => this.shapeOf(row) === 'missed'));
  }

  /** The frame of a call of an async function; −1 if the task is none, or has no values. */
  frameOfTask(task: TaskIndex): FrameIndex {
    return this.#frameOfTask[task] ?? -1;
  }

  /** The calls that started after this row, and before the next one of its frame. */
  calleesAfter(row: ValueIndex): Int32Array {
    return this.#calledAt.of(row);
  }

  /** The last row of an event's thread before it, which is not `missed`; −1 if there is none. */
  rowBefore(event: EventIndex): ValueIndex {
    const own = this.rowsOfThread(threadOfEvent(this.trace, event));
    let at = countBefore(own.length, (each) => this.rows.nextEvent[own[each]] <= event) - 1;
    while (at >= 0 && this.rows.shape[own[at]] === shapeCode.missed) at--;
    return own[at] ?? -1;
  }

  /** Whether a statement, a pass, a call or its end starts with this row. */
  isStep(row: ValueIndex): boolean {
    return this.rows.shape[row] === shapeCode.none;
  }

  /** The step to which a row belongs. */
  statementOf(row: ValueIndex): ValueIndex {
    let at = row;
    for (let count = 0; count < maxOperands && !this.isStep(at) && this.rows.previous[at] >= 0; count++) at = this.rows.previous[at];
    return at;
  }

  /** The rows after a step, or after any other row, up to the next step. */
  rowsOfStatement(step: ValueIndex): readonly ValueIndex[] {
    const found: ValueIndex[] = [];
    for (let at = this.next[step]; at >= 0 && !this.isStep(at) && found.length < maxOperands; at = this.next[at]) found.push(at);
    return found;
  }

  /** The last row up to `row` in its statement that has the spot with this index; −1 if there is none, as for the index 0. */
  operandAt(row: ValueIndex, index: number): ValueIndex {
    for (let at = row, count = 0; index > 0 && at >= 0 && count < maxOperands && !this.isStep(at); at = this.rows.previous[at], count++)
      if (this.spotOf(at).index === index) return at;
    return -1;
  }

  /** The rows within the expression of a row, in their order. */
  operandsOf(row: ValueIndex, first: number = this.spotOf(row).first): readonly ValueIndex[] {
    const found: ValueIndex[] = [];
    const { index } = this.spotOf(row);
    for (let at = this.rows.previous[row]; at >= 0 && !this.isStep(at) && found.length < maxOperands; at = this.rows.previous[at]) {
      const own = this.spotOf(at).index;
      if (own >= first && own < index) found.push(at);
      else break;
    }
    return found.reverse();
  }

  /** Those of some rows of one statement that are no operands of others among them. */
  outermost(operands: readonly ValueIndex[]): readonly ValueIndex[] {
    let bound = Infinity;
    const byIndex = operands.toSorted((a, b) => this.spotOf(b).index - this.spotOf(a).index || b - a);
    const found = byIndex.filter((row) => {
      const { index, first } = this.spotOf(row);
      if (index >= bound) return false;
      bound = first;
      return true;
    });
    return found.reverse();
  }

  parametersOf(frame: FrameIndex): readonly ValueIndex[] {
    return this.rowsOfStatement(this.frames.first[frame]).filter((row) => this.spotOf(row).role === 'parameter');
  }

  /** The value of its `return` or `throw`; −1 if it has not ended, or has ended in another way. A `finally` block can follow it. */
  resultOf(frame: FrameIndex): ValueIndex {
    const last = this.frames.last[frame];
    if (frame < 0 || this.spotOf(last).role !== 'exit') return -1;
    for (let at = this.rows.previous[last], count = 0; at >= 0 && count < maxOperands; at = this.rows.previous[at], count++) {
      const { use, role } = this.spotOf(at);
      if (use === 'returned' || (use === 'thrown' && count === 0)) return at;
      if (role === 'caught' || role === 'pass') break;
    }
    return -1;
  }
}
