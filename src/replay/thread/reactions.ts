// Replays the records of promises and of uninstrumented reactions, such as `then` callbacks and awaits in libraries.

import { outcomeCode, reasonCode, taskCode } from '../../model/codes.ts';
import { taskFlags } from '../rows/taskRows.ts';
import type { Settling } from './settling.ts';
import type { StackFrame } from './taskStack.ts';
import type { ThreadTasks } from './threadTasks.ts';

export class Reactions {
  readonly #thread: ThreadTasks;
  readonly #settling: Settling;
  /** The loop that waits as soon as it has derived one more promise. */
  #wrappingLoop: StackFrame | undefined;
  /** Whether the running reaction was taken for one of the module loader. */
  #isInLoader = false;
  /** Whether it has a task that does not own its promise. */
  #hasExtraTask = false;

  constructor(thread: ThreadTasks, settling: Settling) {
    this.#thread = thread;
    this.#settling = settling;
  }

  /** Adds a promise. @returns its row */
  promise(parent: number, creator: number, site: number): number {
    const { promises, stack, nowNs } = this.#thread;
    const { top } = stack;
    this.#thread.observe(parent, creator);
    if (parent === 0 || top === undefined) return promises.add(parent, creator, nowNs, site);
    top.lastAwaited = parent;
    const isSettled = promises.has(parent) && promises.settleEvent[parent] >= 0;
    const promise = promises.add(parent, creator, nowNs, site, isSettled ? this.#findSubscribeEvent(top, site, parent) : -1);
    if (top.forAwaitSite >= 0 && site === 0) top.awaitCandidates.push(promise);
    if (top === this.#wrappingLoop) this.#thread.suspendIteration();
    return promise;
  }

  /** If the iterator has not returned a native promise, V8 first wraps the result in one whose parent is that of the function. */
  loopWaits(): void {
    const { stack, tasks } = this.#thread;
    const { top } = stack;
    if (top === undefined || top.forAwaitSite < 0) return;
    if (top.lastAwaited === tasks.promise[top.task]) this.#wrappingLoop = top;
    else this.#thread.suspendIteration();
  }

  /**
   * Returns the event during which `then` was called. If Node.js itself called it in a reaction, as it does for `finally`, returns the
   * cause of that event instead.
   *
   * If an async function of a library returns a settled promise, V8 calls its `then` in a microtask that has no recorded cause. The settle
   * of that promise during the call is then the last known one. The same holds for `new Promise((resolve) => resolve(settled))`, which
   * compilers write for an `await`, if that promise has settled in the same reaction.
   */
  #findSubscribeEvent({ task, event }: StackFrame, site: number, settled: number): number {
    const { tasks, events, promises, slices } = this.#thread;
    if (site !== 0 || tasks.kind[task] !== taskCode.promise) return event;
    const cause = events.causeOf(event);
    if (cause >= 0) return cause;
    const creator = tasks.parent[task];
    const isFromReaction = tasks.kind[creator] === taskCode.promise;
    const creatorRanNs = isFromReaction ? slices.startNs[tasks.lastSlice[creator]] : Number.POSITIVE_INFINITY;
    const calledNs = Math.min(tasks.createdNs[task], creatorRanNs);
    const isFromCall = promises.creator[settled] !== task && promises.settledNs[settled] > calledNs;
    return isFromCall ? promises.settleEvent[settled] : event;
  }

  start(time: number, promise: number): void {
    const thread = this.#thread;
    if (!thread.promises.has(promise)) return;
    this.#settling.forget();
    this.#isInLoader = this.#isLoading(promise);
    if (this.#isInLoader) {
      thread.entry &&= 'running';
      thread.nowNs = time;
      this.#settling.reaction = promise;
      return;
    }
    this.#run(time, promise);
  }

  /**
   * Gives the user's code in the running reaction a task, unless it is the entry. It has none if it is the `then` of a thenable, or a
   * module that follows the top-level `await` of another one.
   */
  runsUserCode(isModule: boolean): void {
    const thread = this.#thread;
    const { stack, tasks, promises, root } = thread;
    const { reaction } = this.#settling;
    if (this.#isInLoader && reaction !== 0 && stack.task === root) {
      const hasAwaited = stack.top!.event !== tasks.createEvent[root];
      const callsThenable = promises.parent[reaction] === 0;
      if (isModule ? hasAwaited : callsThenable) this.#run(thread.nowNs, reaction);
    }
    this.#isInLoader = false;
    if (stack.depth > 0) return;
    thread.beginUnknownReaction(0, 'promise reaction');
    this.#hasExtraTask = true;
  }

  #run(time: number, promise: number): void {
    const thread = this.#thread;
    thread.entry = undefined;
    thread.beginOnEmptyStack(time, false);
    this.#settling.reaction = promise;
    const task = this.#taskOf(promise);
    if (task >= 0) thread.wake(task);
    else this.#runReturnedThenable(promise);
  }

  /**
   * If an async function returns a thenable, V8 calls its `then` in a reaction of the function's own promise. A lazy query starts only
   * there, so that reaction is a task of the function.
   */
  #runReturnedThenable(promise: number): void {
    const thread = this.#thread;
    const { promises, tasks } = thread;
    const owner = promises.owner[promise];
    const hasReturned = tasks.kind[owner] === taskCode['async function'] && thread.hasFlag(owner, taskFlags.exited);
    if (!hasReturned || promises.follows[promise] > 0) return;

    const group = thread.groups.groupOf(taskCode.promise, 'promise reaction', 0);
    const task = thread.createLate(taskCode.promise, group, owner, thread.nowNs);
    thread.wake(task);
    this.#hasExtraTask = true;
  }

  /** Whether the reaction belongs to Node's module loader. These run while the top-level code is on the stack, and don't become tasks. */
  #isLoading(promise: number): boolean {
    const { stack, promises, tasks, root } = this.#thread;
    const isOfRoot = promises.creator[promise] === root && promises.site[promise] === 0;
    return isOfRoot && stack.depth === 1 && stack.task === root && tasks.openWait[root] < 0;
  }

  /**
   * Returns the reaction's task, and creates it on the first run. Returns −1 if the promise belongs to a coroutine, which has its own
   * records.
   */
  #taskOf(promise: number): number {
    const thread = this.#thread;
    const { promises, tasks } = thread;
    const owner = promises.owner[promise];
    if (owner >= 0) {
      if (tasks.kind[owner] !== taskCode.promise) return -1;
      // The callback returned another promise, and V8 now subscribes to that one.
      const returned = thread.reopen(owner);
      if (returned >= 0) thread.readyBy(tasks.openWait[owner], returned);
      return owner;
    }
    const site = promises.site[promise];
    const createdNs = promises.createdNs[promise];
    const group = thread.groups.groupOf(taskCode.promise, 'promise reaction', site);
    const task = thread.createLate(taskCode.promise, group, promises.creator[promise], createdNs);
    promises.owner[promise] = task;
    tasks.promise[task] = promise;
    tasks.isObserved[task] = Math.min(1, promises.observers[promise]);
    const wait = thread.openWait(task, createdNs, reasonCode.start, site);
    if (promises.enabledBy[promise] < 0) thread.waitFor(task, wait, promises.parent[promise]);
    else {
      thread.readyBy(wait, promises.enabledBy[promise]);
      thread.waits.awaited[wait] = promises.owner[promises.parent[promise]];
    }
    return task;
  }

  end(time: number, promise: number): void {
    const thread = this.#thread;
    thread.nowNs = time;
    if (this.#settling.reaction === promise) this.#settling.reaction = 0;
    if (this.#hasExtraTask) thread.unwindTo(0);
    this.#hasExtraTask = false;
    if (thread.entry === 'running') thread.entry = 'paused';
    if (!thread.promises.has(promise)) return;
    const task = thread.promises.owner[promise];
    const at = task < 0 || thread.tasks.kind[task] !== taskCode.promise ? -1 : thread.stack.find(task);
    if (at < 0) return;
    thread.unwindTo(at + 1);
    thread.pop();
    if (thread.tasks.settleEvent[task] >= 0) return;
    thread.finish(task, outcomeCode.finished);
    thread.events.setCause(thread.tasks.settleEvent[task], thread.promises.readyBy(promise));
  }
}
