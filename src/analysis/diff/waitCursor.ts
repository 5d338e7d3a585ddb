// Finds the wait that each wake event ends. It counts, because several waits of a task can end at the same time.

import { freeColumn } from '../../model/columns/freeColumn.ts';
import type { EventIndex, TaskIndex, WaitIndex } from '../../model/trace/indexes.ts';
import type { Trace } from '../../model/trace/trace.ts';

export class WaitCursor {
  readonly #trace: Trace;
  /** By task: its first wait that has not been passed, plus 1; −1 after its last one; 0 before its first wake event. */
  readonly #current: Int32Array;
  /** By wait of a task that has woken: the task's next wait, plus 1; 0 for the last one. */
  readonly #next: Int32Array;

  constructor(trace: Trace) {
    this.#trace = trace;
    this.#current = new Int32Array(trace.tasks.count);
    this.#next = new Int32Array(trace.waits.count);
  }

  /** −1 if the event ends no wait. Call it in the order of the task's events. Amortized O(1). */
  endWait(task: TaskIndex, wake: EventIndex): WaitIndex {
    const { waits, events } = this.#trace;
    const atNs = events.timeNs.at(wake);
    let wait = this.#current[task] === 0 ? this.#link(task) : this.#current[task] - 1;
    while (wait >= 0 && waits.endNs.at(wait) < atNs) wait = this.#next[wait] - 1;
    const isEnded = wait >= 0 && waits.endNs.at(wait) === atNs;
    this.#current[task] = (isEnded ? this.#next[wait] : Math.max(0, wait + 1)) || -1;
    return isEnded ? wait : -1;
  }

  /** Frees the memory at once. The cursor must not be used afterwards. */
  release(): void {
    for (const column of [this.#current, this.#next]) freeColumn(column);
  }

  /** Returns the task's first wait; −1 if it has none. */
  #link(task: TaskIndex): WaitIndex {
    const { tasks, waits } = this.#trace;
    let wait = tasks.lastWait[task];
    for (; wait >= 0 && waits.previous[wait] >= 0; wait = waits.previous[wait]) this.#next[waits.previous[wait]] = wait + 1;
    return wait;
  }
}
