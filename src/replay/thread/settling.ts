// Replays settled promises, and determines the event that caused each one to settle.
//
//   how the promise settles                 cause
//   its owner returned another promise      the settle of that promise
//   in a reaction                           the settle of the promise that the reaction belongs to; if that had settled before `then` was
//                                           called, the event during which `then` was called
//   in a function or a timer's callback     none: the settle event already names the task that settled it
//   derived, without a recorded reaction    the settle of the promise that it is derived from
//   by V8, between tasks                    the settle of the parent of the next promise to settle, which belongs to the same reaction
//                                           (Promise.all, Promise.race, the wrapper of a thenable)

import { eventCode, outcomeCode, taskCode } from '../../model/codes.ts';
import type { EventRows } from '../rows/eventRows.ts';
import type { PromiseRows } from '../rows/promiseRows.ts';
import type { RowReplacer } from '../rows/rowReplacer.ts';
import { taskFlags } from '../rows/taskRows.ts';
import type { ThreadTasks } from './threadTasks.ts';

export class Settling {
  readonly #thread: ThreadTasks;
  /** The promise whose reaction is running; 0 if there is none. */
  reaction = 0;
  /** A promise that V8 settled and whose cause may be known after the next settle; 0 if there is none. */
  #unexplained = 0;

  constructor(thread: ThreadTasks) {
    this.#thread = thread;
  }

  /** Called when other code starts to run: the cause of the last promise stays unknown. */
  forget(): void {
    this.#unexplained = 0;
  }

  replaceRows({ promise }: RowReplacer): void {
    this.reaction = promise(this.reaction);
    this.#unexplained = promise(this.#unexplained);
  }

  settle(promise: number): void {
    const { promises, events, tasks, nowNs } = this.#thread;
    if (!promises.has(promise) || promises.settleEvent[promise] >= 0) return;
    const owner = this.#ownerOf(promise);
    const parentSettled = promises.settleEvent[promises.parent[promise]];
    const explained = this.#cause(promise, owner);
    const byRuntime = explained < 0 && owner < 0 && this.#thread.stack.task < 0;
    const task = owner >= 0 ? owner : this.#settler(promise, parentSettled);
    const event = events.add(nowNs, eventCode.settle, task, this.#thread.sourceOf(task), explained);
    promises.settleEvent[promise] = event;
    promises.settledNs[promise] = nowNs;
    if (owner < 0) this.#thread.lateTimer.onSettle(event);
    this.#explain(parentSettled);
    this.#unexplained = byRuntime ? promise : 0;
    if (owner >= 0 && tasks.settleEvent[owner] < 0) this.#settleOwner(promise, owner, event);
  }

  /** For a call that has ended at level `watch`, where no record says when its promise settles. */
  settleWatched(task: number, promise: number): void {
    const thread = this.#thread;
    if (thread.promises.follows[promise] > 0) thread.setFlag(task, taskFlags.followsUnknown);
    if (thread.outcomeOf(task) === outcomeCode.finished) thread.finish(task, outcomeCode.finished);
    else this.settle(promise);
  }

  /** Returns the task that settles a promise without an owner; −1 if V8 settles it. */
  #settler(promise: number, parentSettled: number): number {
    const { promises, tasks, stack } = this.#thread;
    const running = stack.task;
    if (running < 0 || (parentSettled >= 0 && this.reaction === 0)) return -1;
    // A promise that was created and settled by the same reaction only passes on the callback's return value.
    return promises.creator[promise] === running && tasks.kind[running] === taskCode.promise ? -1 : running;
  }

  /**
   * Returns the task that owns a promise; −1 if there is none. A reaction that has ended is no longer the owner: the running task settles
   * the promise.
   */
  #ownerOf(promise: number): number {
    const { promises, tasks } = this.#thread;
    const owner = promises.owner[promise];
    return owner >= 0 && tasks.kind[owner] === taskCode.promise && tasks.settleEvent[owner] >= 0 ? -1 : owner;
  }

  #cause(promise: number, owner: number): number {
    const { promises, tasks } = this.#thread;
    if (promises.follows[promise] > 0) return promises.settleEvent[promises.follows[promise]];
    if (owner >= 0 && tasks.kind[owner] !== taskCode.promise) return -1;
    if (this.reaction > 0) return this.#reactionCause(promise);
    return promises.readyBy(promise);
  }

  #reactionCause(promise: number): number {
    const { promises, events } = this.#thread;
    const cause = promises.readyBy(this.reaction);
    return cause < 0 ? promises.settleEvent[findFinallySource(promise, this.reaction, promises, events)] : cause;
  }

  #explain(parentSettled: number): void {
    if (this.#unexplained === 0 || parentSettled < 0) return;
    this.#thread.events.setCause(this.#thread.promises.settleEvent[this.#unexplained], parentSettled);
  }

  #settleOwner(promise: number, owner: number, event: number): void {
    const thread = this.#thread;
    if (thread.tasks.kind[owner] === taskCode.promise) return thread.settle(owner, outcomeCode.finished, event);
    // An async generator settles one promise per value, and ends with its exit.
    if (thread.hasFlag(owner, taskFlags.exited)) thread.settle(owner, this.#outcome(promise, owner), event);
  }

  #outcome(promise: number, owner: number): number {
    const { promises, tasks } = this.#thread;
    const followed = promises.owner[promises.follows[promise]];
    const rejected = followed >= 0 && tasks.outcome[followed] === outcomeCode.rejected;
    return rejected ? outcomeCode.rejected : this.#thread.outcomeOf(owner);
  }
}

/**
 * Finds the causes of promises that Node.js settles with its internal `finally`, as for timers with a signal and for closing files.
 * Its implementation uses a subclass of Promise, and V8 does not report the parents of such promises:
 *
 *   SafePromisePrototypeFinally(P, f) = new Promise((a, b) => new SafePromise((a, b) => P.then(a, b)).finally(f).then(a, b))
 *                                       A                     A+1                       A+2          A+3        A+4
 *
 * Returns P if `promise` is the `A` of such a pattern and is being settled by `reaction` (`A+4`); otherwise 0. The match is reliable: the
 * five promises were created in sequence, the last one settles the first, and `A+1` was settled because of the parent of `A+2`.
 */
function findFinallySource(promise: number, reaction: number, promises: PromiseRows, events: EventRows): number {
  const { parent, creator, site, settleEvent } = promises;
  if (reaction !== promise + 4 || reaction >= promises.length) return 0;
  for (let at = promise; at <= reaction; at++) {
    const isDerived = at === promise + 2;
    if (parent[at] > 0 !== isDerived || creator[at] !== creator[promise] || (at > promise && site[at] !== 0)) return 0;
  }
  const followed = parent[promise + 2];
  const settled = settleEvent[promise + 1];
  const isBrought = settled >= 0 && settleEvent[followed] >= 0 && events.causeOf(settled) === settleEvent[followed];
  return isBrought ? followed : 0;
}
