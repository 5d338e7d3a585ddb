// The probes that have run at level `watch` since the last record, and which of them become records.

import type { Recorder } from '../recorder.ts';
import { failedCalls } from '../stackOverflow.ts';
import { type EntryKind, type EntryWriter, entryKinds } from './entryWriter.ts';

const maxEntries = 4096;
const fields = { kind: 0, task: 1, site: 2, time: 3 } as const;
const width = 4;

/** Drops each task that starts and ends among the entries, and each wait in which no other recorded task runs. */
export class Entries {
  /** Tasks with a lower id have records. The others are new. */
  firstTask = 0;
  readonly #recorder: Recorder;
  readonly #writer: EntryWriter;
  readonly #values = new Float64Array(maxEntries * width);
  #length = 0;
  /** By id of a new task, counted from {@link firstTask}: 1 if it has ended. */
  readonly #hasEnded = new Uint8Array(maxEntries);

  constructor(recorder: Recorder, writer: EntryWriter) {
    this.#recorder = recorder;
    this.#writer = writer;
  }

  get isEmpty(): boolean {
    return this.#length === 0;
  }

  get isFull(): boolean {
    return this.#length === maxEntries * width;
  }

  /** To be called when no task is running and there are no entries: at the start of level `watch`, and of each turn. */
  reset(): void {
    this.#writer.reset();
    this.firstTask = this.#recorder.lastTask + 1;
  }

  /** Its time is the clock's last reading. */
  add(kind: EntryKind, task: number, site: number): void {
    const values = this.#values;
    const at = this.#length;
    values[at + fields.kind] = kind;
    values[at + fields.task] = task;
    values[at + fields.site] = site;
    values[at + fields.time] = this.#recorder.clock.time;
    this.#length = at + width;
    if (kind === entryKinds.enter) this.#hasEnded[task - this.firstTask] = 0;
    else if (kind === entryKinds.exit && task >= this.firstTask) this.#hasEnded[task - this.firstTask] = 1;
  }

  /** Writes the records and removes all entries. Changes the clock's last reading. */
  write(): void {
    const values = this.#values;
    const length = this.#length;
    this.#length = 0;
    let at = 0;
    try {
      // Only after a stack overflow are there ids to skip here.
      this.#writer.skipTo(this.firstTask - 1);
      at = this.#findKept(0, length);
      while (at < length) {
        const next = this.#findKept(at + width, length);
        const isShortWait = next < length && values[next + fields.task] === values[at + fields.task] && isWait(values[at]!, values[next]!);
        if (!isShortWait) this.#writeEntry(at);
        at = isShortWait ? this.#findKept(next + width, length) : next;
      }
      this.#writer.skipTo(this.#recorder.lastTask);
    } finally {
      failedCalls.count += (length - at) / width;
      this.firstTask = this.#recorder.lastTask + 1;
    }
  }

  #findKept(from: number, length: number): number {
    let at = from;
    while (at < length && this.#isDropped(at)) at += width;
    return at;
  }

  #isDropped(at: number): boolean {
    const index = this.#values[at + fields.task]! - this.firstTask;
    return index >= 0 && this.#hasEnded[index | 0] === 1;
  }

  #writeEntry(at: number): void {
    const values = this.#values;
    // Set first, because a new file that starts here gets this time.
    this.#recorder.clock.time = values[at + fields.time]!;
    this.#writer.write(
      values[at + fields.kind]! | 0,
      values[at + fields.task]!,
      values[at + fields.site]! | 0,
      at > 0 && this.#isDropped(at - width),
    );
  }
}

function isWait(first: number, second: number): boolean {
  return (first === entryKinds.suspend || first === entryKinds.suspendOnCall) && second === entryKinds.resume;
}
