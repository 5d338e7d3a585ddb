// Records coroutines and promises. Merges records that always occur in pairs, such as exit and settle, into one.

import type { RecordWriter } from '../../model/wire/recordWriter.ts';
import type { Clock } from '../base/clock.ts';
import { PromiseStamp } from '../base/promiseStamp.ts';
import { failedCalls } from '../base/stackOverflow.ts';

/**
 * The last event, while its record is pending. The next event either merges with it into one record, or causes it to be
 * written first. User code runs in between only for `promise` and `reaction`. It stays pending until its record is complete, because the
 * stack can overflow in any call.
 */
const pendingKinds = { nothing: 0, reaction: 1, promise: 2, resume: 3, exit: 4, resumeExit: 5 } as const;
type PendingKind = (typeof pendingKinds)[keyof typeof pendingKinds];

/** The parts of watch/sampler.ts that other probes use. */
interface SamplerOfRecorder {
  readonly activity: {
    markShared(): void;
    readonly contextId: number;
    readonly ownId: number;
  };
  write(): void;
}

/** Follows the user's async functions at both levels. No method throws. */
export interface TaskObserver {
  looping(task: number, iterable: unknown): void;
  /** `value`: the result of the `await`. */
  resumed(task: number, value: unknown): void;
  throwing(task: number): void;
  exiting(task: number): void;
}

/** Every record is written through {@link begin}, as in `recorder.begin().throwing(task)`, or a method that calls it. Methods throw only if the stack overflows. */
export abstract class TaskRecorder {
  readonly clock: Clock;
  protected readonly writer: RecordWriter;
  /** Promise of the reaction that is running; see promises.ts. */
  reaction: object | undefined;
  /** Whether the running reaction is the continuation of an instrumented `await`. */
  isContinuation = false;
  /** Promise id of the running reaction, if its start was recorded; otherwise 0. */
  openReaction = 0;
  /** The id of the coroutine that was entered last. The top-level code has the first. */
  lastTask = 1;
  /** At level `full`: how many coroutines have ended, and whether the top-level code is suspended. */
  endedTasks = 0;
  isRootWaiting = false;
  /** Set at level `watch`: has the steps of the calls in progress, which precede the next record. */
  sampler: SamplerOfRecorder | undefined;
  /** Set once the program has loaded a library whose messages its functions take themselves. */
  taskObserver: TaskObserver | undefined;
  /** True while the tracer itself works on the program's thread. Promises and async resources created meanwhile are not recorded. */
  isSuppressed = false;
  private pending: PendingKind = pendingKinds.nothing;
  private pendingTask = 0;
  /** -0 makes V8 store the field as a double from the start. */
  private pendingTime = -0;

  constructor(clock: Clock, writer: RecordWriter) {
    this.clock = clock;
    this.writer = writer;
  }

  /** At level `full`, or in a closer look. */
  get hasFullDetail(): boolean {
    return this.sampler === undefined;
  }

  /** Whether the objects that are created or used now are followed. */
  get isFollowing(): boolean {
    return this.hasFullDetail && !this.isSuppressed;
  }

  /** Only valid if the thread has always had full detail. */
  get hasOpenCalls(): boolean {
    return this.isRootWaiting || this.lastTask - 1 > this.endedTasks;
  }

  protected abstract makeRoom(textBytes: number): void;

  /** Writes a gap of this many records. */
  protected abstract reportOverflow(records: number): void;

  /** The writer, with room for one record whose texts have `textUnits` UTF-16 units. */
  begin(textUnits = 0): RecordWriter {
    this.sampler?.write();
    this.#ensureRoom(textUnits * 3);
    return this.#writerAfterPending();
  }

  #ensureRoom(textBytes: number): void {
    this.recover();
    const { output } = this.writer;
    if (output.length + textBytes > output.limit) this.makeRoom(textBytes);
  }

  #writerAfterPending(): RecordWriter {
    if (this.pending !== pendingKinds.nothing) this.#writePending();
    return this.writer;
  }

  /** Writes a gap if the stack has overflowed since the last record. @throws RangeError if it is still almost full */
  protected recover(): void {
    if (failedCalls.count !== 0 || this.writer.output.isRecordOpen) this.#writeGap();
  }

  #writeGap(): void {
    this.reportOverflow(Math.max(1, failedCalls.count) + (this.pending === pendingKinds.nothing ? 0 : 1));
    this.pending = pendingKinds.nothing;
    failedCalls.count = 0;
  }

  /** Completes everything before the next pending event. */
  #finishPrevious(): void {
    this.recover();
    this.#writerAfterPending();
  }

  /** Number of promise ids assigned so far. */
  get promises(): number {
    return this.pending === pendingKinds.promise ? this.writer.promises + 1 : this.writer.promises;
  }

  /** The last task id that has a record or was skipped. At level `watch`, it can be lower than {@link lastTask}. */
  get writtenTasks(): number {
    return this.writer.tasks;
  }

  /** Whether a reaction has started and nothing has been recorded since. */
  get isReactionPending(): boolean {
    return this.pending === pendingKinds.reaction;
  }

  /** Records a promise with no parent and no known creation site. @returns its id */
  promise(): number {
    this.#finishPrevious();
    this.pending = pendingKinds.promise;
    return this.writer.promises + 1;
  }

  // The time of all the following events is the clock's last reading.

  /** @returns the id of the coroutine */
  enter(site: number): number {
    this.#ensureRoom(0);
    if (this.pending === pendingKinds.promise) this.writer.at(this.clock).promiseEnterNow(site);
    else this.#writerAfterPending().at(this.clock).enterNow(site);
    this.pending = pendingKinds.nothing;
    this.lastTask = this.writer.tasks;
    return this.lastTask;
  }

  suspend(task: number, site: number, awaited: number): void {
    this.begin().at(this.clock).suspendNow(task, site, awaited);
  }

  /** Records the start of a reaction. If it is a continuation, {@link markReactionAsContinuation} discards that record. */
  startReaction(promise: object): void {
    this.#finishPrevious();
    this.pending = pendingKinds.reaction;
    this.pendingTime = this.clock.time;
    this.reaction = promise;
  }

  /** The reaction that has just started is a continuation, which the records of its coroutine describe. */
  markReactionAsContinuation(): void {
    this.pending = pendingKinds.nothing;
    this.isContinuation = true;
  }

  resume(task: number): void {
    this.begin().at(this.clock).resumeNow(task);
  }

  /** As {@link resume}, if the coroutine's next probe follows without measurable time. */
  resumeBeforeInstantProbe(task: number): void {
    this.#finishPrevious();
    this.#setPending(pendingKinds.resume, task);
  }

  exit(task: number): void {
    this.#ensureRoom(0);
    if (this.#isResumeOf(task)) this.writer.at(this.clock).resumeExitNow(task);
    else this.#writerAfterPending().at(this.clock).exitNow(task);
    this.pending = pendingKinds.nothing;
  }

  /** As {@link exit}, if the next event is the settling of the coroutine's promise. */
  exitBeforeSettle(task: number): void {
    if (this.#isResumeOf(task)) this.pending = pendingKinds.resumeExit;
    else {
      this.#finishPrevious();
      this.#setPending(pendingKinds.exit, task);
    }
  }

  settle(promise: number): void {
    this.#ensureRoom(0);
    const pending = this.pending;
    const followsExit = (pending === pendingKinds.exit || pending === pendingKinds.resumeExit) && this.clock.time === this.pendingTime;
    const writer = (followsExit ? this.writer : this.#writerAfterPending()).at(this.clock);
    if (!followsExit) writer.settleNow(promise);
    else if (pending === pendingKinds.exit) writer.exitSettleNow(this.pendingTask, promise);
    else writer.resumeExitSettleNow(this.pendingTask, promise);
    this.pending = pendingKinds.nothing;
  }

  #isResumeOf(task: number): boolean {
    return this.pending === pendingKinds.resume && task === this.pendingTask && this.clock.time === this.pendingTime;
  }

  #setPending(kind: PendingKind, task: number): void {
    this.pending = kind;
    this.pendingTime = this.clock.time;
    this.pendingTask = task;
  }

  /** Writes the pending record. Every frame reserves room for one. */
  #writePending(): void {
    const pending = this.pending;
    const { writer } = this;
    if (pending === pendingKinds.promise) writer.promise(0);
    else if (pending === pendingKinds.resume) writer.resume(this.pendingTime, this.pendingTask);
    else if (pending === pendingKinds.exit) writer.exit(this.pendingTime, this.pendingTask);
    else if (pending === pendingKinds.resumeExit) writer.at({ time: this.pendingTime }).resumeExitNow(this.pendingTask);
    else if (pending === pendingKinds.reaction) this.#writeReactionStart();
    this.pending = pendingKinds.nothing;
    if (writer.output.length > writer.output.limit) this.makeRoom(0);
  }

  #writeReactionStart(): void {
    const reaction = this.reaction === undefined ? 0 : PromiseStamp.of(this.reaction);
    // Without an id, the reaction is the continuation of an `await` that throws because its promise was rejected.
    if (reaction === 0) return;
    this.openReaction = reaction;
    this.writer.reactionStart(this.pendingTime, reaction);
  }
}
