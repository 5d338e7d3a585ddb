// One origin (scheme, host and port): its waiting URLs, and what its answers have shown about its limits and its health.

import { Ceiling } from '../features/ceiling.ts';
import { readQuota } from '../features/quota.ts';
import { measure } from '../marks.ts';
import { outcomes } from '../outcomes.ts';
import type { Settings } from '../settings.ts';
import { type Answer, header } from './answer.ts';
import type { Call } from './call.ts';
import { Concurrency } from './concurrency.ts';
import type { Pace } from './pace.ts';
import { Queue } from './queue.ts';
import { RetryBudget, retryAfterMs } from './retry.ts';

/** A circuit breaker: after this number of failures in a row, only single requests probe whether the origin is back. */
const maxFailures = 8;
const maxProbePauseMs = 5000;
const longPauseMs = 1000;
const forgetAfterMs = 30_000;

export type CreatePace = (origin: string, wake: () => void) => Pace;

export class Origin {
  readonly name: string;
  readonly waiting = new Queue<Call>();
  readonly budget = new RetryBudget();
  /** Asks the engine to look at this origin again. */
  readonly wake: () => void;
  readonly #settings: Settings;
  readonly #concurrency: Concurrency;
  readonly #pace: Pace;
  readonly #ceiling = new Ceiling();
  /** While its credentials are refreshed. */
  isBlocked = false;
  #inFlight = 0;
  /** What is left of the quota. */
  #remaining = Infinity;
  #remainingAtMs = 0;
  #failures = 0;
  #failingSinceMs = 0;
  #lastFailure = '';
  #pausedSinceMs: number | undefined;
  #lastAnswerMs = 0;
  #timer: NodeJS.Timeout | undefined;

  constructor(name: string, settings: Settings, createPace: CreatePace, wake: () => void) {
    this.name = name;
    this.wake = wake;
    this.#settings = settings;
    this.#concurrency = new Concurrency(settings.perOrigin);
    this.#pace = createPace(name, this.wake);
  }

  get #isFailing(): boolean {
    return this.#failures >= maxFailures;
  }

  get isIdle(): boolean {
    return this.#inFlight + this.waiting.length === 0;
  }

  hasLongPause(nowMs: number): boolean {
    return this.waiting.length > 0 && (this.#isFailing || this.#pace.pausedUntilMs - nowMs > longPauseMs);
  }

  /** If it is only too early, the origin wakes when it is time. */
  canStart(nowMs: number): boolean {
    if (this.waiting.length === 0 || this.isBlocked) return false;
    const limit = this.#isFailing ? 1 : Math.min(this.#concurrency.limit, this.#ceiling.limitAt(nowMs), this.#remaining || 1);
    if (this.#inFlight >= limit) return false;
    const waitMs = this.#pace.waitMs(nowMs);
    if (waitMs > 0 && waitMs < Infinity) this.#timer ??= setTimeout(() => this.#onTimer(), Math.ceil(waitMs));
    return waitMs === 0;
  }

  start(nowMs: number): Call {
    if (this.#pausedSinceMs !== undefined) measure(`pause of ${this.name}`, this.#pausedSinceMs);
    this.#pausedSinceMs = undefined;
    this.#inFlight++;
    this.#pace.take(nowMs);
    // Neighbors in the input often fail for the same reason, which says little about the origin.
    return this.#isFailing ? this.waiting.takeRandom() : this.waiting.shift();
  }

  /** Whether more requests are in flight than it accepted at its last refusal, to find out whether its limit has risen. */
  get isProbed(): boolean {
    return this.#ceiling.isExceededBy(this.#inFlight);
  }

  record({ outcome, status, error, headers }: Answer, startMs: number, nowMs: number): void {
    const inFlight = this.#inFlight--;
    this.#lastAnswerMs = nowMs;
    const { isTransient } = outcomes[outcome];
    const [isRefusal, wasPaused] = [outcome === 'rateLimited', nowMs < this.#pace.pausedUntilMs];
    const quota = readQuota(headers);
    const remaining = quota?.remaining ?? Infinity;
    // Answers overtake each other, so only a later request can show that the quota has grown.
    if (remaining < this.#remaining || startMs >= this.#remainingAtMs) [this.#remaining, this.#remainingAtMs] = [remaining, nowMs];
    const resetMs = quota?.remaining === 0 || (isRefusal && quota?.remaining === undefined) ? quota?.resetMs : undefined;
    const retryMs = isTransient ? retryAfterMs(header(headers, 'retry-after'), header(headers, 'date')) : undefined;
    const askedMs = Math.min(retryMs ?? resetMs ?? 0, this.#settings.maxPauseMs);
    if (askedMs > 0) this.#pause(nowMs, askedMs);
    const hasKnownReset = resetMs !== undefined;
    if ((isRefusal || status === 503) && !hasKnownReset && this.#ceiling.explains(inFlight, startMs, nowMs, askedMs)) return;
    this.#concurrency.record(isTransient && !hasKnownReset);
    if (!isTransient) {
      this.#failures = 0;
      return;
    }
    this.#lastFailure = error ?? `status ${status}`;
    // All refusals that lead to one pause count as one failure.
    if (!(isRefusal && wasPaused && this.#failures > 0) && this.#failures++ === 0) this.#failingSinceMs = startMs;
    if (askedMs === 0 && this.#isFailing) this.#pause(nowMs, Math.min(maxProbePauseMs, (nowMs - this.#failingSinceMs) / 2));
    else if (askedMs === 0 && isRefusal) this.#pause(nowMs, 2 * this.#settings.backoffMs);
    if (isRefusal && !hasKnownReset) this.#pace.slowDown(nowMs);
  }

  /** Whether a request that started at this time has failed, although the origin had had enough time to recover. */
  isDown(startMs: number): boolean {
    return this.#isFailing && startMs - this.#failingSinceMs >= this.#settings.giveUpMs;
  }

  isUnused(nowMs: number): boolean {
    return this.isIdle && nowMs > Math.max(this.#lastAnswerMs + forgetAfterMs, this.#pace.pausedUntilMs);
  }

  notice(nowMs: number): string | undefined {
    if (this.waiting.length === 0) return undefined;
    if (this.#isFailing)
      return `${this.name} has been failing for ${Math.round((nowMs - this.#failingSinceMs) / 1000)} s (${this.#lastFailure})`;
    const pauseMs = this.#pace.pausedUntilMs - nowMs;
    if (pauseMs > 0) return `${this.name} is paused for ${Math.ceil(pauseMs / 1000)} s`;
    const ceiling = this.#ceiling.limitAt(nowMs);
    if (ceiling < this.#concurrency.limit) return `${this.name} is limited to ${ceiling} in flight after refusals`;
    const [rate, { limit, isStarting }] = [this.#pace.rateAt(nowMs), this.#concurrency];
    if (rate < (this.#settings.rate || Infinity)) return `${this.name} is limited to ${Math.ceil(rate)} requests/s after status 429`;
    return !isStarting && limit < this.#settings.perOrigin ? `${this.name} is limited to ${limit} in flight after failures` : undefined;
  }

  close(): void {
    clearTimeout(this.#timer);
  }

  #pause(nowMs: number, durationMs: number): void {
    this.#pausedSinceMs ??= nowMs;
    this.#pace.pause(nowMs, durationMs);
  }

  #onTimer(): void {
    this.#timer = undefined;
    this.wake();
  }
}
