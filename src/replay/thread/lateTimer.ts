// Stores when a late timer was due, as the ready time of the timer and of the calls that sleep on it.
//
//     await sleep(100)   ·····waiting·····|▒▒▒▒▒▒ready▒▒▒▒▒▒|█
//     other code             █████████████████████████████
//                                        due             callback
//
// The totals and the counters have no tables in which they could look this up later.

import { timerCodes } from '../../model/codes.ts';
import type { WaitRows } from '../rows/runRows.ts';
import type { TaskRows } from '../rows/taskRows.ts';
import type { TaskStack } from './taskStack.ts';

interface ThreadState {
  readonly nowNs: number;
  readonly stack: TaskStack;
  readonly tasks: TaskRows;
  readonly waits: WaitRows;
}

export class LateTimer {
  readonly #thread: ThreadState;
  #dueNs = 0;
  #calledNs = 0;
  /** The event that has started the callback. */
  #wake = -1;
  /** The events with which the callback itself has settled promises. */
  readonly #settles = new Set<number>();

  constructor(thread: ThreadState) {
    this.#thread = thread;
  }

  /** To be called right after the callback has started. */
  start(dueNs: number): void {
    const { stack, tasks, waits, nowNs } = this.#thread;
    if (stack.top === undefined || !(dueNs < nowNs) || !timerCodes.has(tasks.kind[stack.task])) return;
    this.#dueNs = dueNs;
    this.#calledNs = nowNs;
    this.#wake = stack.top.event;
    this.#settles.clear();
    const wait = tasks.lastWait[stack.task];
    if (waits.endNs[wait] === nowNs && Number.isNaN(waits.readyNs[wait]))
      waits.addReadyTime(wait, stack.task, Math.max(dueNs, waits.startNs[wait]));
  }

  /** The running task has settled a promise that belongs to no call. */
  onSettle(event: number): void {
    if (this.#thread.stack.top?.event === this.#wake) this.#settles.add(event);
  }

  /** From when the result of a settle event counts as there. If the callback has taken longer than its delay, a call has waited for its code. */
  readyFrom(event: number, settledNs: number): number {
    return settledNs - this.#calledNs < this.#calledNs - this.#dueNs && this.#settles.has(event) ? this.#dueNs : settledNs;
  }
}
