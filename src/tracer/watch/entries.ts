// The probes that have run at level `watch` since the last record, and which of them become records.

import type { Recorder } from '../recorder.ts';
import { failedCalls } from '../stackOverflow.ts';
import { type EntryKind, type EntryWriter, entryKinds } from './entryWriter.ts';

const maxEntries = 2048;
/** The code of an entry has its kind in the lowest bits, then a bit that says whether it has a time, then its site. */
const kindMask = 7;
const hasTime = 8;
const siteShift = 4;

/** Drops each task that starts and ends among the entries, and each wait in which no other recorded task runs. */
export class Entries {
  /** Tasks with a lower id have records. The others are new. */
  firstTask = 0;
  length = 0;
  readonly #recorder: Recorder;
  readonly #writer: EntryWriter;
  readonly #codes = new Int32Array(maxEntries);
  readonly #tasks = new Float64Array(maxEntries);
  readonly #times = new Float64Array(maxEntries);
  /** By id of a new task, counted from {@link firstTask}: 1 if it has ended. */
  readonly #hasEnded = new Uint8Array(maxEntries);

  constructor(recorder: Recorder, writer: EntryWriter) {
    this.#recorder = recorder;
    this.#writer = writer;
  }

  get free(): number {
    return maxEntries - this.length;
  }

  /** To be called when no task is running and there are no entries: at the start of level `watch`, and of each turn. */
  reset(): void {
    this.#writer.reset();
    this.firstTask = this.#recorder.lastTask + 1;
  }

  /** Adds an entry with the time of the previous one. */
  add(kind: EntryKind, task: number, site: number): void {
    const at = this.length++;
    this.#codes[at] = kind | (site << siteShift);
    this.#tasks[at] = task;
    if (kind === entryKinds.enter) this.#hasEnded[task - this.firstTask] = 0;
    else if (kind === entryKinds.exit && task >= this.firstTask) this.#hasEnded[task - this.firstTask] = 1;
  }

  /** Adds an entry at the clock's last reading. */
  addWithTime(kind: EntryKind, task: number, site: number): void {
    const at = this.length;
    this.add(kind, task, site);
    this.#codes[at]! |= hasTime;
    this.#times[at] = this.#recorder.clock.time;
  }

  /** Writes the records and removes all entries. Changes the clock's last reading. */
  write(): void {
    const { length } = this;
    this.length = 0;
    let at = 0;
    try {
      // Only after a stack overflow are there ids to skip here.
      this.#writer.skipTo(this.firstTask - 1);
      at = this.#findKept(0, length);
      while (at < length) {
        const next = this.#findKept(at + 1, length);
        const isShortWait = next < length && this.#isWait(at, next);
        if (!isShortWait) this.#writeEntry(at);
        at = isShortWait ? this.#findKept(next + 1, length) : next;
      }
      this.#writer.skipTo(this.#recorder.lastTask);
    } finally {
      failedCalls.count += length - at;
      this.firstTask = this.#recorder.lastTask + 1;
    }
  }

  #findKept(from: number, length: number): number {
    let at = from;
    while (at < length && this.#isDropped(at)) at++;
    return at;
  }

  #isDropped(at: number): boolean {
    const index = this.#tasks[at]! - this.firstTask;
    return index >= 0 && this.#hasEnded[index | 0] === 1;
  }

  #isWait(first: number, second: number): boolean {
    const kind = this.#codes[first]! & kindMask;
    if (kind !== entryKinds.suspend && kind !== entryKinds.suspendOnCall) return false;
    return (this.#codes[second]! & kindMask) === entryKinds.resume && this.#tasks[first] === this.#tasks[second];
  }

  #writeEntry(at: number): void {
    const codes = this.#codes;
    let timed = at;
    while ((codes[timed]! & hasTime) === 0) timed--;
    // Set first, because a new file that starts here gets this time.
    this.#recorder.clock.time = this.#times[timed]!;
    this.#writer.write(codes[at]! & kindMask, this.#tasks[at]!, codes[at]! >> siteShift, at > 0 && this.#isDropped(at - 1));
  }
}
