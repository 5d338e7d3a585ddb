// Finds the call whose end has preceded the end of a wait. Level `watch` records no promise that would connect them in `await handler()`.

import { taskFlags } from '../rows/taskRows.ts';
import type { ThreadTasks } from './threadTasks.ts';

export class EndedCalls {
  /** See `Attribution.endedCalls`. */
  readonly byWait: Map<number, number> = new Map();
  readonly #thread: ThreadTasks;
  /** By caller: its last call that has ended in this turn of the event loop, and when the caller made it. */
  readonly #byCaller = new Map<number, { readonly call: number; readonly calledNs: number }>();
  /** By call that has returned a promise: its outermost caller that has done the same. A loop by recursion makes such chains endless. */
  readonly #outermost = new Map<number, number>();

  constructor(thread: ThreadTasks) {
    this.#thread = thread;
  }

  get size(): number {
    return this.byWait.size + this.#outermost.size;
  }

  /** To be called when a function has ended that was not called by the running task. */
  onExit(call: number): void {
    const thread = this.#thread;
    const { parent, createdNs } = thread.tasks;
    let child = call;
    // A function that returns the promise of a call has ended before it, as in `async function handler() { return load(); }`.
    while (parent[child] >= 0 && thread.hasFlag(parent[child], taskFlags.followsUnknown))
      child = this.#outermost.get(parent[child]) ?? parent[child];
    if (child !== call) this.#outermost.set(call, child).set(parent[call], child);
    if (parent[child] >= 0) this.#byCaller.set(parent[child], { call, calledNs: createdNs[child] });
  }

  /** To be called when the running task has just resumed. */
  onResume(task: number): void {
    const ended = this.#byCaller.get(task);
    if (ended === undefined) return;
    this.#byCaller.delete(task);
    const { tasks, waits } = this.#thread;
    const wait = tasks.lastWait[task];
    const isCalledBeforeWait = !(waits.endNs[waits.previous[wait]] > ended.calledNs);
    if (wait >= 0 && waits.wokenBy[wait] < 0 && isCalledBeforeWait) this.byWait.set(wait, ended.call);
  }

  endTurn(): void {
    if (this.#byCaller.size > 0) this.#byCaller.clear();
  }
}
