// Replays the records of coroutines, that is of instrumented async functions and generators.

import { outcomeCode, reasonCode, siteCode, taskCode } from '../../model/codes.ts';
import { IntegerColumn } from '../../model/columns/integerColumn.ts';
import { unknownAwaited } from '../../model/wire/records.ts';
import type { RowReplacer } from '../rows/rowReplacer.ts';
import { taskFlags } from '../rows/taskRows.ts';
import { Generators } from './generators.ts';
import { IdToRow } from './idToRow.ts';
import type { Settling } from './settling.ts';
import { TasksById } from './tasksById.ts';
import type { ThreadTasks } from './threadTasks.ts';

/** Value of `awaited` for a thenable that is not a native promise; see `Records.suspend`. */
const foreignThenable = -1;

/** Row of {@link Coroutines.#ids} for coroutines whose task was removed. */
const removed = -1;

/** Task id of a thread's top-level code. */
const rootId = 1;

export class Coroutines {
  readonly generators: Generators;
  readonly #thread: ThreadTasks;
  readonly #settling: Settling;
  readonly #ids: IdToRow = new IdToRow();
  /** By row of {@link #ids}: the coroutine's task. Row 0 is unused. */
  #taskOf = new IntegerColumn(1);
  /** By id: the task of a coroutine that was entered in a gap and has had records since. */
  readonly #enteredInGap = new TasksById();
  /** The last promise that was created without a parent. It belongs to the coroutine that is entered next. */
  lastPromise = 0;
  /** The task that awaits a thenable; −1 if there is none. V8 wraps the thenable in a promise, which is the next one to be created. */
  #thenableAwaiter = -1;

  /** Coroutines up to this id have lived at level `watch`, so no record says when their promises settle. */
  #lastWatchedId = 0;
  /** The rows of {@link #ids} before this one were entered before the last change to level `watch`. */
  #firstFullRow = 1;
  /** At level `watch`: when the last turn of the event loop ended. */
  turnEndNs = -1;
  /** The calls whose body has not ended. */
  unfinishedCount = 0;

  constructor(thread: ThreadTasks, settling: Settling) {
    this.#thread = thread;
    this.#settling = settling;
    this.generators = new Generators(thread);
  }

  /** Returns the task that creates the next promise. Call it once per promise. */
  takeCreator(): number {
    const creator = this.#thenableAwaiter < 0 ? this.#thread.stack.task : this.#thenableAwaiter;
    this.#thenableAwaiter = -1;
    return creator;
  }

  setRoot(task: number): void {
    this.#thread.root = task;
    this.#addRow(task);
  }

  /** No records may follow. */
  release(): void {
    this.#taskOf.clear();
    this.#ids.release();
    this.#enteredInGap.release();
  }

  #addRow(task: number): void {
    this.#ids.allocate();
    this.#taskOf.push(task);
  }

  /** After a gap: `tasks` coroutines have been entered so far, some of them in the gap. */
  skipTo(tasks: number): void {
    this.#ids.skipTo(tasks);
  }

  skip(count: number): void {
    this.#ids.skipTo(this.#ids.lastId + count, true);
  }

  /** The thread changes to level `watch`. Ends the tasks that only follow a returned promise. O(coroutines since the last change). */
  startWatch(): void {
    const thread = this.#thread;
    for (let row = this.#firstFullRow; row < this.#taskOf.length; row++) {
      const task = this.#taskOf.at(row);
      if (thread.hasFlag(task, taskFlags.exited)) thread.finish(task, outcomeCode.unknown);
    }
    this.#lastWatchedId = Number.POSITIVE_INFINITY;
  }

  endWatch(): void {
    this.#lastWatchedId = this.#ids.lastId;
    this.#firstFullRow = this.#taskOf.length;
    this.turnEndNs = -1;
  }

  replaceRows(replacer: RowReplacer): void {
    this.generators.replaceRows(replacer);
    this.lastPromise = replacer.promise(this.lastPromise);
    this.#thenableAwaiter = replacer.task(this.#thenableAwaiter);
    this.#enteredInGap.replaceTasks(replacer.task);
  }

  /** Removes the coroutines whose tasks were removed. `newRow`: returns the new row of a task; −1 if it was removed. */
  removeTasks(newRow: (task: number) => number): void {
    const rows = new IntegerColumn(1);
    const taskOf = new IntegerColumn(1);
    for (let row = 1; row < this.#taskOf.length; row++) {
      const task = newRow(this.#taskOf.at(row));
      if (task < 0) continue;
      rows.push(row);
      taskOf.push(task);
    }
    this.#taskOf.clear();
    this.#taskOf = taskOf;
    this.#firstFullRow = 1;
    this.#ids.keepRows(rows.drain(), removed);
  }

  /**
   * Returns the task for a coroutine's id; −1 if the id is invalid. Creates a task without a name if the coroutine was entered in a gap.
   */
  #find(id: number): number {
    const row = this.#ids.rowOf(id);
    if (row === removed) this.#thread.promises.needsRemoved = true;
    if (row !== 0 || id === 0) return row > 0 && row < this.#taskOf.length ? this.#taskOf.at(row) : -1;
    let task = this.#enteredInGap.get(id);
    if (task === undefined) {
      const kind = taskCode['async function'];
      task = this.#thread.createLate(kind, this.#thread.groups.groupOf(kind, 'async function', 0), -1, this.#thread.nowNs);
      this.#enteredInGap.add(id, task);
      this.unfinishedCount++;
      this.#thread.tasks.id[task] = id;
    }
    return task;
  }

  /** If the task was entered in a gap, finds out its function from `site`, which is in its body. */
  #identifyFunction(task: number, site: number): void {
    const { tasks, groups, texts } = this.#thread;
    if (this.#enteredInGap.length === 0 || task === this.#thread.root || groups.list[tasks.group[task]].site !== 0) return;
    const entered = texts.functionOf[site];
    if (groups.kindOfFunction(entered) === taskCode.generator) tasks.kind[task] = taskCode.generator;
    if (entered > 0) tasks.regroup(task, groups.groupOf(tasks.kind[task], 'async function', entered));
  }

  enter(time: number, site: number): void {
    const thread = this.#thread;
    thread.suspendAwaitingIterations();
    thread.nowNs = time;
    this.#settling.forget();
    const kind = thread.groups.kindOfFunction(site);
    const task =
      kind === taskCode.generator
        ? this.generators.create(site)
        : thread.create(kind, thread.groups.groupOf(kind, 'async function', site), thread.stack.task);
    this.#addRow(task);
    this.unfinishedCount++;
    thread.tasks.id[task] = this.#ids.lastId;
    if (this.#claimPromise(task)) thread.tasks.promise[task] = this.lastPromise;
    thread.push(task, thread.tasks.createEvent[task]);
  }

  /** Assigns the last promise to the task, unless it belongs to another task or has settled. Returns whether it was assigned. */
  #claimPromise(task: number): boolean {
    const { promises, tasks } = this.#thread;
    const promise = this.lastPromise;
    if (tasks.kind[task] === taskCode.generator) return false;
    if (!promises.has(promise) || promises.owner[promise] >= 0 || promises.settleEvent[promise] >= 0) return false;
    promises.owner[promise] = task;
    return true;
  }

  /**
   * Makes a coroutine's task the top of the stack and returns it; −1 if the id is invalid. If the task was not on the stack, it has resumed
   * without a record, which happens when the awaited promise is rejected.
   */
  #bringToTop(id: number): number {
    const thread = this.#thread;
    const task = this.#find(id);
    if (task < 0) return -1;
    const at = thread.stack.find(task);
    if (at >= 0) {
      thread.unwindTo(at + 1);
    } else {
      thread.unwindTo(0);
      this.#settling.reaction = 0;
      this.#settling.forget();
      thread.wake(task);
    }
    return task;
  }

  suspend(time: number, id: number, site: number, awaited: number): void {
    const thread = this.#thread;
    thread.nowNs = time;
    const task = this.#bringToTop(id);
    if (task < 0) return;
    thread.pop();
    this.#identifyFunction(task, site);
    const siteKind = thread.texts.sites[site]?.kind;
    const isYield = siteKind === siteCode.yield;
    thread.observe(awaited, task);
    if (thread.tasks.kind[task] === taskCode.generator) return this.generators.suspend(task, site, Math.max(0, awaited));
    const isThenable = awaited === foreignThenable;
    this.#thenableAwaiter = isThenable ? task : -1;
    const promise = isYield || awaited === unknownAwaited ? 0 : isThenable ? thread.promises.length : awaited;
    const reason = isYield ? reasonCode.yield : siteKind === siteCode['for await'] ? reasonCode['for await'] : reasonCode.await;
    const event = thread.block(task, reason, site, promise);
    if (awaited === 0 && !isYield) thread.readyBy(thread.tasks.openWait[task], event);
  }

  /** @returns the task; −1 if it was not waiting */
  resume(time: number, id: number): number {
    const thread = this.#thread;
    const task = this.#find(id);
    if (task < 0) return -1;
    const at = thread.stack.find(task);
    if (at >= 0 && thread.stack.frameAt(at).forAwaitSite < 0) {
      // The probe in a `catch` or `finally` was reached by a synchronous throw: the coroutine had not suspended.
      thread.nowNs = time;
      thread.unwindTo(at + 1);
      return -1;
    }
    thread.beginOnEmptyStack(time, false);
    // A call that ended in an earlier turn has returned a thenable, which the task has waited for since.
    if (thread.promises.settledNs[thread.tasks.awaited[task]] <= this.turnEndNs) thread.tasks.awaited[task] = 0;
    this.#settling.reaction = 0;
    this.#settling.forget();
    thread.wake(task);
    return task;
  }

  resumeYield(time: number, id: number): void {
    const thread = this.#thread;
    thread.nowNs = time;
    const task = this.#find(id);
    if (task < 0 || thread.stack.find(task) >= 0) return;
    this.#settling.forget();
    const caller = thread.stack.top;
    const wait = thread.tasks.openWait[task];
    if (caller !== undefined) this.#claimPromise(task);
    if (wait >= 0) thread.readyBy(wait, caller?.event ?? -1, time);
    if (wait >= 0 && thread.tasks.kind[task] === taskCode.generator) this.generators.resume(task, wait);
    thread.wake(task);
  }

  forAwait(time: number, id: number, site: number): void {
    this.#thread.nowNs = time;
    if (this.#bringToTop(id) < 0) return;
    const top = this.#thread.stack.top!;
    top.forAwaitSite = site;
    top.awaitCandidates = [];
  }

  throwing(id: number): void {
    const task = this.#bringToTop(id);
    if (task < 0) return;
    const { promises, tasks } = this.#thread;
    this.#thread.setFlag(task, taskFlags.threw);
    // A `finally` block can throw after a promise was returned.
    promises.follows[tasks.promise[task]] = 0;
  }

  returnPromise(id: number, promise: number): void {
    const thread = this.#thread;
    const { promises, tasks } = thread;
    const task = this.#find(id);
    if (task < 0) return;
    if (promise === 0) thread.setFlag(task, taskFlags.followsUnknown);
    if (!promises.has(promise)) return;
    thread.observe(promise, task);
    const own = tasks.promise[task];
    if (own !== promise && tasks.kind[task] === taskCode['async function']) promises.follows[own] = promise;
  }

  /** @returns the task; −1 if the id is invalid */
  exit(time: number, id: number): number {
    const thread = this.#thread;
    const { tasks, promises } = thread;
    thread.nowNs = time;
    const task = this.#bringToTop(id);
    if (task < 0) return -1;
    if (id !== rootId && !thread.hasFlag(task, taskFlags.exited)) this.unfinishedCount--;
    thread.setFlag(task, taskFlags.exited);
    thread.pop();
    const promise = tasks.promise[task];
    if (id === rootId) thread.finish(task, outcomeCode.finished);
    else if (tasks.kind[task] === taskCode.generator) this.generators.exit(task);
    else if (promise === 0 || tasks.kind[task] === taskCode['async generator']) thread.finish(task, thread.outcomeOf(task));
    else if (id <= this.#lastWatchedId) this.#settling.settleWatched(task, promise);
    else if (promises.follows[promise] > 0) thread.block(task, reasonCode.await, 0, promises.follows[promise]);
    return task;
  }
}
