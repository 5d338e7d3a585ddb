// Counts restarts, so that a supervisor doesn't try forever what can't succeed.

import type { Clock } from './clock.ts';
import { isDeathOfWorker } from './errors.ts';
import type { ExitReason } from './life.ts';
import type { RestartLimit } from './options.ts';

interface Restart {
  readonly timeMs: number;
  readonly child: string;
  readonly cause: unknown;
}

export class RestartCounter {
  readonly #limit: RestartLimit;
  readonly #clock: Clock;
  /** Those within the period. */
  #restarts: Restart[] = [];

  constructor(limit: RestartLimit, clock: Clock) {
    this.#limit = limit;
    this.#clock = clock;
  }

  /** Counts a restart. Returns how long to wait before it, or undefined if there were too many within the period. */
  next(child: string, reason: ExitReason): number | undefined {
    const { times, withinMs, backoffMs = 0 } = this.#limit;
    const now = this.#clock.now();
    this.#restarts = this.#restarts.filter(({ timeMs }) => timeMs >= now - withinMs);
    this.#restarts.push({ timeMs: now, child, cause: causeOf(reason) });
    if (new Set(this.#restarts.map(({ cause }) => cause)).size > times) return undefined;
    const restartsOfChild = this.#restarts.filter((restart) => restart.child === child).length;
    return backoffMs * 2 ** (restartsOfChild - 1);
  }
}

/** All actors of a worker die together, which counts only once. */
function causeOf(reason: ExitReason): unknown {
  return reason.kind === 'crashed' && isDeathOfWorker(reason.error) ? reason.error.cause : reason;
}
