// The probes that have run at level `watch` since the last record, and which of them become records.

import { unknownAwaited } from '../../model/wire/records.ts';
import type { Recorder } from '../recorder.ts';

/** `suspendOnCall`: the task awaits the call that has just returned. `returnPromise`: its result may be a promise. */
export const entryKinds = {
  enter: 0,
  resume: 1,
  resumeYield: 2,
  suspend: 3,
  suspendOnCall: 4,
  throwing: 5,
  returnPromise: 6,
  exit: 7,
} as const;
export type EntryKind = (typeof entryKinds)[keyof typeof entryKinds];

const maxEntries = 4096;
const fields = { kind: 0, task: 1, site: 2, time: 3 } as const;
const width = 4;

/** Drops each task that starts and ends among the entries, and each wait in which no other recorded task runs. */
export class Entries {
  /** Tasks with a lower id have records. */
  firstTask = 0;
  readonly #recorder: Recorder;
  readonly #values = new Float64Array(maxEntries * width);
  #length = 0;
  /** By id, counted from {@link firstTask}: 1 if the task has ended. */
  readonly #hasEnded = new Uint8Array(maxEntries);
  /** The id that the last `enter` record has, or that was skipped last. */
  #writtenTask = 0;
  /** The recorded calls that have not returned yet, the innermost last. */
  readonly #calls: { readonly task: number; readonly promise: number }[] = [];
  /** The promise of the call that the last record has returned from; 0 if there is none. */
  #returnedPromise = 0;

  constructor(recorder: Recorder) {
    this.#recorder = recorder;
  }

  get isEmpty(): boolean {
    return this.#length === 0;
  }

  get isFull(): boolean {
    return this.#length === maxEntries * width;
  }

  /** To be called when no task is running and there are no entries: at the start of level `watch`, and of each turn. */
  reset(): void {
    this.#writtenTask = this.#recorder.lastTask;
    this.firstTask = this.#writtenTask + 1;
    if (this.#calls.length > 0) this.#calls.length = 0;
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
    if (kind === entryKinds.enter || (kind === entryKinds.exit && task >= this.firstTask))
      this.#hasEnded[task - this.firstTask] = kind === entryKinds.exit ? 1 : 0;
  }

  /** Writes the records and removes all entries. Changes the clock's last reading. */
  write(): void {
    const values = this.#values;
    const length = this.#length;
    this.#length = 0;
    let at = this.#findKept(0, length);
    while (at < length) {
      const next = this.#findKept(at + width, length);
      const isShortWait = next < length && values[next + fields.task] === values[at + fields.task] && isWait(values[at]!, values[next]!);
      if (!isShortWait) this.#writeEntry(at);
      at = isShortWait ? this.#findKept(next + width, length) : next;
    }
    this.#skipTo(this.#recorder.lastTask);
    this.firstTask = this.#writtenTask + 1;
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
    const kind = values[at + fields.kind]!;
    const task = values[at + fields.task]!;
    const site = values[at + fields.site]! | 0;
    const { clock } = this.#recorder;
    // Set first, because a new file that starts here gets this time.
    clock.time = values[at + fields.time]!;
    const callee = kind === entryKinds.suspendOnCall && !(at > 0 && this.#isDropped(at - width)) ? this.#returnedPromise : 0;
    this.#returnedPromise = 0;
    if (kind === entryKinds.enter) return this.#writeEnter(task, site);
    const writer = this.#recorder.begin();
    if (kind === entryKinds.throwing) return writer.throwing(task);
    if (kind === entryKinds.returnPromise) return writer.returnPromise(task, 0);
    if (kind === entryKinds.resumeYield) return writer.resumeYield(clock.time, task);
    if (kind === entryKinds.resume) return writer.at(clock).resumeNow(task);
    if (kind === entryKinds.exit) writer.at(clock).exitNow(task);
    else writer.at(clock).suspendNow(task, site, callee === 0 ? unknownAwaited : callee);
    const calls = this.#calls;
    if (calls.length > 0 && calls[calls.length - 1]!.task === task) this.#returnedPromise = calls.pop()!.promise;
  }

  /** Each recorded task gets a promise, by which its caller's wait refers to it. */
  #writeEnter(task: number, site: number): void {
    this.#skipTo(task - 1);
    const writer = this.#recorder.begin();
    writer.at(this.#recorder.clock).promiseEnterNow(site);
    this.#writtenTask = task;
    this.#calls.push({ task, promise: writer.promises });
  }

  #skipTo(task: number): void {
    if (task > this.#writtenTask) this.#recorder.begin().skipTasks(task - this.#writtenTask);
    this.#writtenTask = task;
  }
}

function isWait(first: number, second: number): boolean {
  return (first === entryKinds.suspend || first === entryKinds.suspendOnCall) && second === entryKinds.resume;
}
