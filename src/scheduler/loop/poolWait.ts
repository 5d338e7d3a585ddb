// Waits for the thread pool before each step, so that its speed does not affect the order.

import type { Operations } from '../operations.ts';
import { realMs } from '../virtualTime.ts';
import type { Decision } from './decision.ts';

/** Work that takes longer, such as a read from a named pipe, may depend on the next steps. */
const maxWaitMs = 2000;

export class PoolWait {
  readonly #operations: Operations;
  #sinceMs: number | undefined;

  constructor(operations: Operations) {
    this.#operations = operations;
  }

  /** Returns undefined if there is nothing to wait for. */
  decide(): Decision | undefined {
    const { inPool } = this.#operations;
    if (inPool.size > 0) {
      this.#sinceMs ??= realMs();
      const ms = this.#sinceMs + maxWaitMs - realMs();
      if (ms > 0) return { kind: 'wait', ms, keepsRunning: true };
      for (const operation of inPool) this.#operations.markExternal(operation);
      inPool.clear();
    }
    this.#sinceMs = undefined;
    return undefined;
  }
}
