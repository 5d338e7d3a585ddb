// The state of a thread's tasks: created, running on the stack, waiting or settled. Long because it has all transitions between them.
// Each change adds events, slices or waits.

import { eventCode, functionCodes, outcomeCode, reasonCode, taskCode } from '../../model/codes.ts';
import { TraceFormatError } from '../../model/errors.ts';
import type { TraceTexts } from '../assemble/traceTexts.ts';
import type { EventRows } from '../rows/eventRows.ts';
import { maxObservers, ofAggregate, PromiseRows } from '../rows/promiseRows.ts';
import type { RowReplacer } from '../rows/rowReplacer.ts';
import type { RunRows, SliceRows, WaitRows } from '../rows/runRows.ts';
import { type TaskRows, taskFlags } from '../rows/taskRows.ts';
import { Aggregates } from '../synchronization/aggregates.ts';
import { LateTimer } from './lateTimer.ts';
import { TaskGroups } from './taskGroups.ts';
import { type StackFrame, TaskStack } from './taskStack.ts';

/**
 * A sleep adds a wait for each task on the stack. These limits keep a small trace from filling the memory. A program exceeds them only if it
 * sleeps very often while more than 16 tasks are on the stack.
 */
const minSleepWaits = 250_000;
const maxWaitsPerEvent = 8;

/** Shared empty list. It is replaced before anything is added. */
const none: number[] = [];

export class ThreadTasks {
  readonly texts: TraceTexts;
  readonly groups: TaskGroups;
  readonly events: EventRows;
  readonly tasks: TaskRows;
  readonly slices: SliceRows;
  readonly waits: WaitRows;
  readonly promises: PromiseRows = new PromiseRows();
  readonly aggregates: Aggregates = new Aggregates(this.promises);
  readonly stack: TaskStack;
  readonly lateTimer: LateTimer = new LateTimer(this);
  /** Time of the last record that has one. */
  nowNs = 0;
  /** The latest stretch in which only records of values have moved {@link nowNs}. */
  readonly onlyValues: { fromNs: number; toNs: number } = { fromNs: 0, toNs: 0 };
  /** By task that waits in a `for await`: the {@link StackFrame.awaitCandidates}. */
  readonly #possiblyAwaited = new Map<number, readonly number[]>();
  /** The task that is on top of the stack while the thread sleeps or is paused; otherwise −1. */
  #sleepingTask = -1;
  /** Depth of the stack at which a debugger has paused the thread; otherwise −1. */
  #pausedDepth = -1;
  /** When the stack last stopped being empty, and for how long it had not been empty before. */
  #occupiedSinceNs = 0;
  #occupiedBeforeNs = 0;
  /** The task of the top-level code; −1 before the thread's header. */
  root = -1;
  /**
   * The state of a worker's ES module, after the observation `moduleEntry`. It runs in the callback that starts the worker, or in reactions
   * of the loader, which are `due` once that callback has returned.
   */
  entry: 'ahead' | 'due' | 'running' | 'paused' | undefined;

  constructor(rows: RunRows) {
    this.texts = rows.texts;
    this.groups = new TaskGroups(rows.groups, rows.texts);
    this.events = rows.events;
    this.tasks = rows.tasks;
    this.slices = rows.slices;
    this.waits = rows.waits;
    this.stack = new TaskStack(rows.tasks);
  }

  /** When the stack last stopped being empty. */
  get occupiedSinceNs(): number {
    return this.#occupiedSinceNs;
  }

  /** Total time so far in which a task was on the stack, running or asleep. */
  get occupiedNs(): number {
    return this.#occupiedBeforeNs + (this.stack.depth > 0 ? this.nowNs - this.#occupiedSinceNs : 0);
  }

  /** Replaces the rows outside of the tables. */
  replaceRows({ task, promise }: RowReplacer): void {
    this.stack.replaceRows({ task, promise });
    const possiblyAwaited = [...this.#possiblyAwaited];
    this.#possiblyAwaited.clear();
    for (const [row, candidates] of possiblyAwaited) this.#possiblyAwaited.set(task(row), candidates.map(promise));
    this.#sleepingTask = task(this.#sleepingTask);
  }

  sourceOf(task: number): number {
    return task < 0 ? 0 : this.groups.list[this.tasks.group[task]].site;
  }

  /** Creates a task at the current time, with a create event. */
  create(kind: number, group: number, parent: number): number {
    const event = this.events.add(this.nowNs, eventCode.create, this.tasks.length, this.groups.list[group].site, -1);
    return this.tasks.add(kind, group, parent, this.nowNs, event);
  }

  /** Creates a task without a create event, for tasks whose creation was not recorded. */
  createLate(kind: number, group: number, parent: number, createdNs: number): number {
    return this.tasks.add(kind, group, parent, createdNs, -1);
  }

  /** Pushes a task onto the stack and starts a slice. `event`: the event that starts it. */
  push(task: number, event: number): void {
    if (this.#sleepingTask >= 0) this.endSleep(-1);
    if (this.stack.depth === 0) this.#occupiedSinceNs = this.nowNs;
    const slice = this.#startSlice(task, this.stack.depth);
    this.stack.push({ task, slice, event, forAwaitSite: -1, lastAwaited: 0, awaitCandidates: none });
  }

  #startSlice(task: number, depth: number): number {
    const slice = this.slices.add(task, this.nowNs, depth);
    this.slices.previous[slice] = this.tasks.lastSlice[task];
    this.tasks.lastSlice[task] = slice;
    return slice;
  }

  /** Lets the running slices last until `endNs`. Later records overwrite that. */
  extendSlices(endNs: number): void {
    if (this.#sleepingTask >= 0) return;
    for (let at = this.stack.depth - 1; at >= 0; at--) {
      const { slice } = this.stack.frameAt(at);
      this.slices.end(slice, Math.max(endNs, this.slices.startNs[slice]));
    }
  }

  /** Ends the wait of a task and runs it. The cause of the wake event is the waker of the wait or, if that is unknown, `fallbackCause`. */
  wake(task: number, fallbackCause = -1): void {
    const wait = this.tasks.openWait[task];
    const wokenBy = wait < 0 ? -1 : this.#endWait(task, wait);
    const source = wait < 0 ? this.sourceOf(task) : this.waits.source[wait];
    this.push(task, this.events.add(this.nowNs, eventCode.wake, task, source, wokenBy < 0 ? fallbackCause : wokenBy));
  }

  /** Ends the wait at the current time. @returns the event that made it ready; −1 if unknown */
  #endWait(task: number, wait: number): number {
    if (this.#possiblyAwaited.size > 0) this.#chooseAwaited(task);
    this.tasks.openWait[task] = -1;
    this.fillReady(task, wait);
    this.waits.end(wait, this.nowNs);
    return this.waits.wokenBy[wait];
  }

  /** Determines which promise a `for await` waited for: the candidate that has settled, if there is exactly one. */
  #chooseAwaited(task: number): void {
    const { parent, owner, settleEvent, enabledBy } = this.promises;
    const candidates = this.#possiblyAwaited.get(task);
    if (candidates === undefined || !this.#possiblyAwaited.delete(task)) return;
    // Excludes promises whose reaction has run as a task, and reactions of combinators such as `Promise.all`.
    const settled = candidates.filter(
      (promise) => owner[promise] < 0 && enabledBy[promise] !== ofAggregate && settleEvent[parent[promise]] >= 0,
    );
    if (settled.length === 1) this.tasks.awaited[task] = parent[settled[0]];
  }

  /** Sets the ready time and the waker of a wait, if the awaited promise has settled. */
  fillReady(task: number, wait: number): void {
    const promise = this.tasks.awaited[task];
    if (!this.promises.has(promise)) return;
    this.waits.awaited[wait] = this.promises.owner[promise];
    const event = this.promises.settleEvent[promise];
    if (event < 0) return;
    this.waits.readyNs[wait] = Math.max(this.waits.startNs[wait], this.lateTimer.readyFrom(event, this.promises.settledNs[promise]));
    // For a combinator such as `Promise.all`, the waker is the deciding member.
    const decider = this.aggregates.has(promise) ? this.events.causeOf(event) : -1;
    this.waits.wokenBy[wait] = decider < 0 ? event : decider;
  }

  /**
   * Starts a wait at the current time. The caller has removed the task from the stack. `promise`: the awaited promise; 0 if there is
   * none.
   */
  block(task: number, reason: number, source: number, promise: number): number {
    const event = this.events.add(this.nowNs, eventCode.block, task, source, -1);
    this.waitFor(task, this.openWait(task, this.nowNs, reason, source), promise);
    return event;
  }

  openWait(task: number, startNs: number, reason: number, source: number): number {
    const wait = this.waits.add(task, startNs, reason, source);
    this.waits.previous[wait] = this.tasks.lastWait[task];
    this.tasks.lastWait[task] = wait;
    this.tasks.openWait[task] = wait;
    this.tasks.awaited[task] = 0;
    return wait;
  }

  /** Sets the promise that the task's open wait is for. */
  waitFor(task: number, wait: number, promise: number): void {
    this.tasks.awaited[task] = promise;
    this.aggregates.waitFor(wait, promise);
  }

  /** `observer` awaits the promise, returns it, or derives another one from it. */
  observe(promise: number, observer: number): void {
    const { promises, tasks } = this;
    if (!promises.has(promise)) return;
    const owner = promises.owner[promise];
    // V8 derives the wrapper of an awaited value from the promise of the function that awaits it.
    if (owner >= 0 && owner === observer) return;
    if (promises.observers[promise] < maxObservers) promises.observers[promise]++;
    if (owner >= 0) tasks.isObserved[owner] = 1;
  }

  /** Marks a wait as ready, by default from its start. `event`: its waker. */
  readyBy(wait: number, event: number, readyNs: number = this.waits.startNs[wait]): void {
    this.waits.readyNs[wait] = readyNs;
    this.waits.wokenBy[wait] = event;
  }

  /** Ends the task with an existing settle event. */
  settle(task: number, outcome: number, event: number): void {
    const wait = this.tasks.openWait[task];
    if (wait >= 0) this.#endWait(task, wait);
    this.tasks.settledNs[task] = this.nowNs;
    this.tasks.settleEvent[task] = event;
    this.tasks.outcome[task] = outcome;
  }

  /** Ends the task with a new settle event. Does nothing if it has already ended. */
  finish(task: number, outcome: number): void {
    if (this.tasks.settleEvent[task] >= 0) return;
    this.settle(task, outcome, this.events.add(this.nowNs, eventCode.settle, task, this.sourceOf(task), -1));
  }

  /**
   * Continues a task that had ended, such as an interval or a socket that has another callback: the time in between becomes a wait.
   * @returns its previous settle event; −1 if it had not ended
   */
  reopen(task: number): number {
    const settled = this.tasks.settleEvent[task];
    if (settled < 0) return -1;
    if (this.promises.settleEvent[this.tasks.promise[task]] !== settled) this.events.setKind(settled, eventCode.block);
    this.openWait(task, this.tasks.settledNs[task], reasonCode.next, this.sourceOf(task));
    this.tasks.settledNs[task] = Number.NaN;
    this.tasks.settleEvent[task] = -1;
    this.tasks.outcome[task] = outcomeCode.pending;
    return settled;
  }

  /** Removes the top frame from the stack and ends its slice at the current time. */
  pop(): StackFrame | undefined {
    if (this.#sleepingTask >= 0) this.endSleep(-1);
    if (this.stack.depth === 1) this.#occupiedBeforeNs = this.occupiedNs;
    const frame = this.stack.pop();
    if (frame !== undefined) this.slices.end(frame.slice, this.nowNs);
    // A function that the debugger has called returns.
    if (this.stack.depth === this.#pausedDepth) this.#holdStack(reasonCode.debugger, 0);
    return frame;
  }

  /** A debugger stops the thread: all tasks on the stack wait. Adds no events, because a pause causes nothing. */
  beginPause(): void {
    this.endSleep(-1);
    this.#pausedDepth = this.stack.depth;
    this.#holdStack(reasonCode.debugger, 0);
  }

  endPause(): void {
    this.endSleep(-1);
    this.#pausedDepth = -1;
  }

  /**
   * The thread starts to sleep in `Atomics.wait`: all tasks on the stack wait. `source`: site of the call.
   * @throws TraceFormatError if the sleeps so far have implausibly many waits
   */
  beginSleep(source: number): void {
    if (this.#sleepingTask >= 0) this.endSleep(-1);
    if (this.stack.depth === 0) this.beginUnknownReaction(source, 'unknown reaction');
    this.#holdStack(reasonCode['Atomics.wait'], source);
  }

  #holdStack(reason: number, source: number): void {
    const { stack } = this;
    this.waits.sleepCount += stack.depth;
    const maxWaits = minSleepWaits + maxWaitsPerEvent * this.events.length;
    if (this.waits.sleepCount > maxWaits)
      throw new TraceFormatError(
        'TRACE_DAMAGED',
        `expected at most ${maxWaits} waits in Atomics.wait so far, found ${this.waits.sleepCount}`,
      );
    for (let at = 0; at < stack.depth; at++) {
      const { task, slice } = stack.frameAt(at);
      this.slices.end(slice, this.nowNs);
      if (at < stack.depth - 1 || reason === reasonCode.debugger) this.openWait(task, this.nowNs, reason, 0);
      else this.block(task, reason, source, 0);
    }
    this.#sleepingTask = stack.task;
  }

  /** Adds a task for running code whose start was not recorded, such as a reaction at level `watch`. */
  beginUnknownReaction(source: number, name: string): void {
    this.wake(this.createLate(taskCode.promise, this.groups.groupOf(taskCode.promise, name, source), -1, this.nowNs));
  }

  /**
   * The thread stops sleeping: all tasks on the stack resume. `wokenBy`: the event that woke it; −1 if there is none, such as after a
   * timeout.
   */
  endSleep(wokenBy: number, result = 0): void {
    const { stack, waits } = this;
    if (this.#sleepingTask < 0) return;
    this.#sleepingTask = -1;
    for (let at = 0; at < stack.depth; at++) {
      const frame = stack.frameAt(at);
      const wait = this.tasks.openWait[frame.task];
      if (wait >= 0) {
        waits.readyNs[wait] = this.nowNs;
        waits.wokenBy[wait] = wokenBy;
        this.#endWait(frame.task, wait);
      }
      frame.slice = this.#startSlice(frame.task, at);
      if (at < stack.depth - 1 || waits.reason[wait] === reasonCode.debugger) continue;
      const source = wait < 0 ? 0 : waits.source[wait];
      frame.event = this.events.add(this.nowNs, eventCode.wake, frame.task, source, wokenBy, result);
    }
  }

  /** Removes all but the lowest `height` frames, because other code is running. Coroutines in them have suspended, callbacks have ended. */
  unwindTo(height: number): void {
    while (this.stack.depth > height) this.#endFrame(this.pop()!);
  }

  /** Empties the stack after a gap. Its tasks wait for an unknown reason, except top-level code, whose end usually has no record. */
  suspendAll(): void {
    while (this.stack.depth > 0) {
      const { task } = this.pop()!;
      if (task === this.root) this.finish(task, outcomeCode.unknown);
      else this.block(task, reasonCode.await, 0, 0);
    }
  }

  /** Whether the top-level code is on the stack only because its end has no record. */
  get hasLeftEntry(): boolean {
    return (this.entry === 'paused' || this.entry === 'due') && this.stack.task === this.root;
  }

  get mayBeBeforeEntry(): boolean {
    return (this.entry === 'ahead' || this.entry === 'due') && this.stack.task === this.root;
  }

  /** Takes the end of a callback whose start has no record. */
  endStartCallback(): void {
    if (this.entry === 'ahead') this.entry = 'due';
  }

  /**
   * Empties the stack, because Node.js starts to run a callback on an empty stack at `timeNs`. The previous tasks ran until `timeNs`. If
   * the event loop may have been idle in between, their end is unknown, and the time of the last record is used.
   */
  beginOnEmptyStack(timeNs: number, mayHaveIdled: boolean): void {
    this.suspendIterations();
    if (!mayHaveIdled) this.nowNs = timeNs;
    this.unwindTo(0);
    this.nowNs = timeNs;
  }

  /** Suspends the functions at the top of the stack that wait in a `for await`. They did so right after their last record. */
  suspendIterations(): void {
    while ((this.stack.top?.forAwaitSite ?? -1) >= 0) this.#endFrame(this.pop()!);
  }

  /** The function at the top of the stack is known to wait in its `for await`. */
  suspendIteration(): void {
    this.#endFrame(this.pop()!);
  }

  /** As {@link suspendIterations}, but only if they have subscribed to a promise. Until then, they may be calling their iterator. */
  suspendAwaitingIterations(): void {
    while ((this.stack.top?.forAwaitSite ?? -1) >= 0 && this.stack.top!.awaitCandidates.length > 0) this.#endFrame(this.pop()!);
  }

  #endFrame({ task, forAwaitSite, lastAwaited, awaitCandidates }: StackFrame): void {
    const kind = this.tasks.kind[task];
    if (forAwaitSite >= 0) {
      this.block(task, reasonCode['for await'], forAwaitSite, 0);
      this.#possiblyAwaited.set(task, awaitCandidates);
    } else if (kind !== taskCode.root && functionCodes.has(kind)) this.block(task, reasonCode.await, 0, lastAwaited);
    else this.finish(task, outcomeCode.finished);
  }

  setFlag(task: number, flag: number): void {
    this.tasks.flags[task] = this.tasks.flags[task] | flag;
  }

  hasFlag(task: number, flag: number): boolean {
    return (this.tasks.flags[task] & flag) !== 0;
  }

  outcomeOf(task: number): number {
    if (this.hasFlag(task, taskFlags.threw)) return outcomeCode.rejected;
    return this.hasFlag(task, taskFlags.followsUnknown) ? outcomeCode.finished : outcomeCode.fulfilled;
  }
}
