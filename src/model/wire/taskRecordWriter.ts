// Encodes the records of coroutines and promises. Ids and times are encoded as differences to the previous id or time.

import type { Nanoseconds } from '../units.ts';
import { ByteWriter, putSigned, putUnsigned } from './byteWriter.ts';
import { op } from './opcodes.ts';
import { type StreamState, unknownAwaited } from './records.ts';

/** One second, which is close to the maximum of a 31-bit integer. */
const maxSmallDifference = 1e9;

/**
 * An object with the current time. Passing the object is cheaper than passing the number, because V8 allocates memory for a floating-point
 * argument unless it inlines the callee.
 */
export interface Moment {
  readonly time: number;
}

/**
 * Appends records to the current frame of {@link output}. Before each call, the owner ensures that there is enough space.
 * Differences continue across frames, so a reader needs all frames of a writer, in order.
 *
 * Methods that end in `Now` use the time that was set with {@link at}.
 */
export class TaskRecordWriter {
  readonly output: ByteWriter;
  /**
   * Starts as −0, which V8 treats as a double. With a small integer, V8 would recompile these functions as soon as the time exceeds 31
   * bits.
   */
  private lastTime = -0;
  /** Time between the previous record and the next one. */
  private elapsed = 0;
  private lastTask = 1;
  private promiseCount = 0;
  private taskCount = 1;

  /** @param capacity - size of the first frame in bytes */
  constructor(capacity = 0) {
    this.output = new ByteWriter(capacity);
  }

  /** Number of promise ids assigned so far. */
  get promises(): number {
    return this.promiseCount;
  }

  /** The last task id that was assigned or skipped. */
  get tasks(): number {
    return this.taskCount;
  }

  /** Assigns a promise id without a record. A checkpoint must follow. */
  skipPromise(): void {
    this.promiseCount++;
  }

  protected get taskState(): Pick<StreamState, 'tasks' | 'task' | 'promises'> {
    return { tasks: this.taskCount, task: this.lastTask, promises: this.promiseCount };
  }

  /**
   * Continues from a checkpoint.
   * @returns the time to write in it. It is not assigned, because V8 would then allocate memory for the time of each later record.
   */
  protected resumeFrom(time: number, { tasks, task, promises }: Pick<StreamState, 'tasks' | 'task' | 'promises'>): number {
    this.advanceTo(time);
    this.taskCount = tasks;
    this.lastTask = task;
    this.promiseCount = promises;
    return this.lastTime;
  }

  protected beginRecord(opcode: number): void {
    this.output.isRecordOpen = true;
    this.output.byte(opcode);
  }

  protected beginTimedRecord(opcode: number, time: number): void {
    this.advanceTo(time);
    this.output.length = this.start(opcode);
  }

  /** Sets the time of the next record, which is then written by a method that ends in `Now`. */
  at(moment: Moment): this {
    this.advanceTo(moment.time);
    return this;
  }

  protected advanceTo(time: number): void {
    const elapsed = time - this.lastTime;
    // V8 keeps 31-bit integers in registers. The fraction that is truncated here becomes part of the next difference.
    const whole = elapsed > maxSmallDifference ? Math.floor(elapsed) : elapsed > 0 ? elapsed | 0 : 0;
    this.output.isRecordOpen = true;
    this.elapsed = whole;
    this.lastTime += whole;
  }

  /** Writes the opcode and the time. @returns the offset of the record's next field */
  protected start(opcode: number): number {
    const { bytes, length } = this.output;
    bytes[length] = opcode;
    return putUnsigned(bytes, length + 1, this.elapsed);
  }

  #putTask(at: number, task: number): number {
    const difference = task - this.lastTask;
    this.lastTask = task;
    return putSigned(this.output.bytes, at, difference);
  }

  #putPromise(at: number, promise: number): number {
    return putUnsigned(this.output.bytes, at, this.promiseCount - promise);
  }

  protected promiseId(promise: number): void {
    this.output.length = this.#putPromise(this.output.length, promise);
  }

  enter(time: Nanoseconds, site: number): void {
    this.advanceTo(time);
    this.enterNow(site);
  }

  enterNow(site: number): void {
    this.taskCount++;
    this.#writeSiteRecord(op.enter, site, 1);
  }

  /** Writes `promise(0)` and `enter` as one record. */
  promiseEnterNow(site: number): void {
    this.promiseCount++;
    this.taskCount++;
    this.#writeSiteRecord(op.promiseEnter, site, 2);
  }

  #writeSiteRecord(opcode: number, site: number, records: number): void {
    const { output } = this;
    output.commit(putUnsigned(output.bytes, this.start(opcode), site), records);
  }

  exit(time: Nanoseconds, task: number): void {
    this.advanceTo(time);
    this.exitNow(task);
  }

  exitNow(task: number): void {
    this.#writeTaskRecord(op.exit, task, 1);
  }

  /** Writes `resume` and `exit` as one record. */
  resumeExitNow(task: number): void {
    this.#writeTaskRecord(op.resumeExit, task, 2);
  }

  /** Writes `exit` and `settle` as one record. */
  exitSettleNow(task: number, promise: number): void {
    this.output.commit(this.#putPromise(this.#putTask(this.start(op.exitSettle), task), promise), 2);
  }

  /** Writes `resume`, `exit` and `settle` as one record. */
  resumeExitSettleNow(task: number, promise: number): void {
    this.output.commit(this.#putPromise(this.#putTask(this.start(op.resumeExitSettle), task), promise), 3);
  }

  throwing(task: number): void {
    this.beginRecord(op.throwing);
    this.output.commit(this.#putTask(this.output.length, task), 1);
  }

  suspend(time: Nanoseconds, task: number, site: number, awaited: number): void {
    this.advanceTo(time);
    this.suspendNow(task, site, awaited);
  }

  suspendNow(task: number, site: number, awaited: number): void {
    const { output } = this;
    const { bytes } = output;
    const isAwaitedKnown = awaited !== unknownAwaited;
    let at = this.#putTask(this.start(isAwaitedKnown ? op.suspend : op.suspendUnknown), task);
    at = putUnsigned(bytes, at, site);
    if (isAwaitedKnown) at = putUnsigned(bytes, at, awaited > 0 ? this.promiseCount - awaited + 2 : awaited < 0 ? 1 : 0);
    output.commit(at, 1);
  }

  resume(time: Nanoseconds, task: number): void {
    this.advanceTo(time);
    this.resumeNow(task);
  }

  resumeNow(task: number): void {
    this.#writeTaskRecord(op.resume, task, 1);
  }

  #writeTaskRecord(opcode: number, task: number, records: number): void {
    this.output.commit(this.#putTask(this.start(opcode), task), records);
  }

  returnPromise(task: number, promise: number): void {
    this.beginRecord(op.returnPromise);
    this.output.commit(this.#putPromise(this.#putTask(this.output.length, task), promise), 1);
  }

  resumeYield(time: Nanoseconds, task: number): void {
    this.advanceTo(time);
    this.#writeTaskRecord(op.resumeYield, task, 1);
  }

  forAwait(time: Nanoseconds, task: number, site: number): void {
    this.advanceTo(time);
    const { output } = this;
    output.commit(putUnsigned(output.bytes, this.#putTask(this.start(op.forAwait), task), site), 1);
  }

  skipTasks(count: number): void {
    const { output } = this;
    this.beginRecord(op.skipTasks);
    this.taskCount += count;
    output.commit(putUnsigned(output.bytes, output.length, count), 1);
  }

  turnEnd(time: Nanoseconds): void {
    this.advanceTo(time);
    this.output.commit(this.start(op.turnEnd), 1);
  }

  promise(parent: number): void {
    this.beginRecord(parent === 0 ? op.promise : op.promiseDerived);
    if (parent !== 0) this.promiseId(parent);
    this.promiseCount++;
    this.output.endRecord();
  }

  settle(time: Nanoseconds, promise: number): void {
    this.advanceTo(time);
    this.settleNow(promise);
  }

  settleNow(promise: number): void {
    this.#writePromiseRecord(op.settle, promise);
  }

  reactionStart(time: Nanoseconds, promise: number): void {
    this.advanceTo(time);
    this.#writePromiseRecord(op.reactionStart, promise);
  }

  reactionEnd(time: Nanoseconds, promise: number): void {
    this.advanceTo(time);
    this.#writePromiseRecord(op.reactionEnd, promise);
  }

  #writePromiseRecord(opcode: number, promise: number): void {
    this.output.commit(this.#putPromise(this.start(opcode), promise), 1);
  }
}
