// Waits for the thread pool or the loopback interface before each step, so that its speed does not affect the order.

import type { Operation, Operations } from '../operations.ts';
import { realMs } from '../virtualTime.ts';
import type { Decision } from './decision.ts';

/** Work that takes longer, such as a read from a named pipe, may depend on the next steps. */
const usualMaxWaitMs = 2000;
const maxTimerMs = 2 ** 31 - 1;

export class PoolWait {
  readonly #operations: Operations;
  readonly #maxWaitMs: number;
  #sinceMs: number | undefined;

  constructor(operations: Operations, maxWaitMs: number = usualMaxWaitMs) {
    this.#maxWaitMs = Math.min(maxWaitMs, maxTimerMs);
    this.#operations = operations;
  }

  /** Returns undefined if there is nothing to wait for. */
  decide(awaited: Set<Operation> = this.#operations.inPool): Decision | undefined {
    if (awaited.size > 0) {
      this.#sinceMs ??= realMs();
      const ms = this.#sinceMs + this.#maxWaitMs - realMs();
      if (ms > 0) return { kind: 'wait', ms, keepsRunning: true };
      for (const operation of awaited) this.#operations.markExternal(operation);
      awaited.clear();
    }
    this.#sinceMs = undefined;
    return undefined;
  }
}
