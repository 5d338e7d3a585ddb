// Replays aborts: each one is an event, and the cause of the promises that its listeners settle.

import { eventCode } from '../../model/codes.ts';
import type { ThreadTasks } from './threadTasks.ts';

export class Aborts {
  readonly #thread: ThreadTasks;
  /** Events of the aborts in progress, outermost first: the listener of one abort may trigger another. */
  readonly #open: number[] = [];
  /** Async ids of the timers of `AbortSignal.timeout`. */
  readonly #timers = new Set<number>();
  /** Async id of the timer whose abort is in progress; 0 if there is none. */
  #running = 0;

  constructor(thread: ThreadTasks) {
    this.#thread = thread;
  }

  begin(time: number): void {
    const { events, stack } = this.#thread;
    this.#thread.nowNs = time;
    const { task } = stack;
    this.#open.push(events.add(time, eventCode.abort, task, this.#thread.sourceOf(task), this.#open.at(-1) ?? -1));
  }

  end(time: number): void {
    this.#thread.nowNs = time;
    this.#open.pop();
  }

  addTimer(asyncId: number): void {
    this.#timers.add(asyncId);
  }

  /** Called when an async callback starts. */
  before(time: number, asyncId: number): void {
    if (this.#timers.size === 0 || !this.#timers.delete(asyncId)) return;
    this.#open.length = 0;
    this.#running = asyncId;
    this.begin(time);
  }

  /** Called before an async callback ends. */
  after(time: number, asyncId: number): void {
    if (asyncId !== this.#running) return;
    this.#running = 0;
    this.end(time);
  }

  /** Sets the current abort as the cause of a promise's settle event, if it has no other cause and the aborting task settled it. */
  attributeSettle(promise: number): void {
    const abort = this.#open.at(-1);
    if (abort === undefined) return;
    const { events, promises } = this.#thread;
    const event = promises.has(promise) ? promises.settleEvent[promise] : -1;
    const isOwned = promises.has(promise) && promises.owner[promise] >= 0;
    if (event > abort && !isOwned && events.causeOf(event) < 0 && events.areOfOneTask(event, abort)) events.setCause(event, abort);
  }

  /** Called after a gap: whether the aborts in progress have ended is unknown. */
  forget(): void {
    this.#open.length = 0;
    this.#running = 0;
  }
}
