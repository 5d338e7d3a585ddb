// The probes that have run at level `watch` since the last record, and which of them become records.

import { failedCalls } from '../patching/stackOverflow.ts';
import type { Recorder } from '../recorder.ts';
import { type EntryWriter, entryKinds } from './entryWriter.ts';

export const maxEntries = 4096;
/** Every longer wait of a recorded task has records. So has every longer call, unless the thread is throttled. */
export const maxDroppedNs = 400_000;
/** The code of an entry has its kind in the lowest bits, then a bit that says whether it has a time, then its site. */
const kindMask = 15;
const hasTime = 16;
export const siteShift = 5;

// One thread has one journal.
const codes = new Int32Array(maxEntries);
const tasks = new Float64Array(maxEntries);
const times = new Float64Array(maxEntries);
/** Only for the start of a call: the id of its request or test, or 0. */
const activities = new Float64Array(maxEntries);
/** By id of a new task, counted from the first: 1 if it has ended. */
const hasEnded = new Uint8Array(maxEntries);
/** The positions of the entries that are kept, the last one first. */
const kept = new Int32Array(maxEntries);

/** Drops each task that starts and ends among the entries, and each short wait in which no other recorded task runs. */
export class Entries {
  /** Tasks with a lower id have records. The others are new. */
  firstTask = 0;
  length = 0;
  readonly #recorder: Recorder;
  readonly #writer: EntryWriter;

  constructor(recorder: Recorder, writer: EntryWriter) {
    this.#recorder = recorder;
    this.#writer = writer;
  }

  /** Adds an entry with the time of the previous one. */
  add(code: number, task: number): void {
    const at = this.length++;
    codes[at] = code;
    tasks[at] = task;
  }

  /** Adds an entry at the clock's last reading. */
  addWithTime(code: number, task: number): void {
    times[this.length] = this.#recorder.clock.time;
    this.add(code | hasTime, task);
  }

  /** For the last entry. */
  setActivity(id: number): void {
    activities[this.length - 1] = id;
  }

  /** Writes the records and removes all entries. Changes the clock's last reading. */
  write(): void {
    const count = this.#findKept();
    let rest = count;
    this.length = 0;
    try {
      while (rest > 0) {
        const at = kept[rest - 1]!;
        if (rest > 1 && isShortWait(at, kept[rest - 2]!)) rest--;
        else this.#writeEntry(at, at > (rest === count ? 0 : kept[rest]! + 1));
        rest--;
      }
    } finally {
      failedCalls.count += rest;
      this.firstTask = this.#recorder.lastTask + 1;
    }
  }

  /** Goes backwards, so that the end of a task is known before its other entries. @returns the length of {@link kept} */
  #findKept(): number {
    const { firstTask } = this;
    let count = 0;
    for (let at = this.length - 1; at >= 0; at--) {
      const offset = tasks[at]! - firstTask;
      const kind = kindOf(codes[at]!);
      if (offset < 0 || (kind !== entryKinds.exit && hasEnded[offset | 0] === 0)) kept[count++] = at;
      else hasEnded[offset | 0] = kind === entryKinds.enter ? 0 : 1;
    }
    return count;
  }

  #writeEntry(at: number, followsDropped: boolean): void {
    // Set first, because a new file that starts here gets this time.
    this.#recorder.clock.time = times[lastTimed(at)]!;
    const kind = kindOf(codes[at]!);
    // A stack overflow may have lost the start of the task.
    if (kind !== entryKinds.turnEnd) this.#writer.skipTo(this.firstTask - 1);
    this.#writer.write(kind, tasks[at]!, codes[at]! >> siteShift, followsDropped);
    if (kind === entryKinds.enter && activities[at] !== 0) this.#writer.claim(activities[at]!);
  }
}

export function kindOf(code: number): number {
  return code & kindMask;
}

function isShortWait(first: number, second: number): boolean {
  const kind = kindOf(codes[first]!);
  if (kind !== entryKinds.suspend && kind !== entryKinds.suspendOnCall) return false;
  if (kindOf(codes[second]!) !== entryKinds.resume || tasks[first] !== tasks[second]) return false;
  return times[lastTimed(second)]! - times[lastTimed(first)]! <= maxDroppedNs;
}

/** The position of the entry that has the time for this one. */
function lastTimed(at: number): number {
  let timed = at;
  while ((codes[timed]! & hasTime) === 0) timed--;
  return timed;
}
