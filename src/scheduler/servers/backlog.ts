// Tells when ordering slows a thread's commands down too much.
//
// A pool of 20 runs 400 slow queries. One at a time, they take so long that callers time out while they wait for a connection.
// So if a line of four commands has not cleared after half a second, each further command makes one leave, and 16 queries overlap.

import type { StepId } from '../../model/schedule/schedule.ts';

/** With this many commands waiting for their turn, the order has begun to slow the program down. */
const fullLength = 4;
/** A burst of quick commands is over by then, and keeps its order. */
const burstMs = 500;

export class Backlog {
  /** The commands that are due and have no turn. There is at most one for each connection. */
  readonly #waiting = new Set<StepId>();
  #fullSinceMs: number | undefined;

  add(id: StepId, nowMs: number): void {
    this.#waiting.add(id);
    if (this.#waiting.size >= fullLength) this.#fullSinceMs ??= nowMs;
  }

  delete(id: StepId): void {
    this.#waiting.delete(id);
    if (this.#waiting.size === 0) this.#fullSinceMs = undefined;
  }

  overflows(nowMs: number): boolean {
    return this.#waiting.size > fullLength && nowMs - this.#fullSinceMs! >= burstMs;
  }
}
