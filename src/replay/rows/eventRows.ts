// The events of a run during replay.

import { IntegerColumn } from '../../model/columns/integerColumn.ts';
import type { EventRange } from '../../model/trace/trace.ts';
import { empty, GrowableColumns } from './growableColumns.ts';

export type GrowingRange = { -readonly [Field in keyof EventRange]: EventRange[Field] };

/** `ranges`: those of one thread. */
export function countEvents(ranges: readonly EventRange[]): number {
  const last = ranges.at(-1);
  return last === undefined ? 0 : last.before + last.end - last.first;
}

/** Causes in other threads are added when a snapshot is taken. */
export class EventRows extends GrowableColumns {
  readonly ranges: GrowingRange[] = [];
  timeNs: Float64Array = empty.float64;
  kind: Uint8Array = empty.uint8;
  task: Int32Array = empty.int32;
  name: Uint32Array = empty.uint32;
  source: Uint32Array = empty.uint32;
  cause: Int32Array = empty.int32;
  detail: Uint8Array = empty.uint8;
  /** For each call of {@link link}: the event, and its cause, name and detail before. Null if links are final. */
  #unlinked: IntegerColumn | null = new IntegerColumn();

  /** Assigns the events that were added since the last call to the thread with these ranges. */
  assignTo(own: GrowingRange[]): void {
    const last = this.ranges.at(-1);
    const first = last?.end ?? 0;
    if (first === this.length) return;
    if (last !== undefined && last === own.at(-1)) {
      last.end = this.length;
      return;
    }
    const range = { first, end: this.length, thread: own[0]?.thread ?? -1, before: countEvents(own) };
    this.ranges.push(range);
    own.push(range);
  }

  add(timeNs: number, kind: number, task: number, source: number, cause: number, name = 0, detail = 0): number {
    const row = this.nextRow();
    this.timeNs[row] = timeNs;
    this.kind[row] = kind;
    this.task[row] = task;
    this.name[row] = name;
    this.source[row] = source;
    this.cause[row] = cause;
    this.detail[row] = detail;
    return row;
  }

  /** Returns the event that caused this one; −1 if unknown. */
  causeOf(event: number): number {
    return this.cause[event];
  }

  setCause(event: number, cause: number): void {
    this.cause[event] = cause;
  }

  /** Adds what other threads have recorded about an event. Keeps its cause for −1, and its name for 0. */
  link(event: number, cause: number, name = 0, detail = 0): void {
    const saved = this.#unlinked;
    saved?.push(event);
    saved?.push(this.cause[event]);
    saved?.push(this.name[event]);
    saved?.push(this.detail[event]);
    if (cause >= 0) this.cause[event] = cause;
    if (name !== 0) this.name[event] = name;
    this.detail[event] = detail;
  }

  /** Reverts all calls of {@link link}, because later records can change how events match. `isLast`: later links stay. */
  unlinkAll(isLast = false): void {
    const saved = this.#unlinked!;
    for (let at = saved.length - 4; at >= 0; at -= 4) {
      this.cause[saved.at(at)] = saved.at(at + 1);
      this.name[saved.at(at)] = saved.at(at + 2);
      this.detail[saved.at(at)] = saved.at(at + 3);
    }
    saved.clear();
    if (isLast) this.#unlinked = null;
  }

  setSource(event: number, source: number): void {
    this.source[event] = source;
  }

  setKind(event: number, kind: number): void {
    this.kind[event] = kind;
  }

  areOfOneTask(event: number, other: number): boolean {
    return this.task[event] === this.task[other];
  }
}
