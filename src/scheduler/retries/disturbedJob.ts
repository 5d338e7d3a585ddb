// The ways in which `explore --retry` disturbs one job. Each returns what the library gets in place of the result of the handler.

import type { InjectableJob } from '../../model/schedule/retries.ts';
import type { EndDecision } from './attempt.ts';
import type { AttemptResult, Attempts } from './attempts.ts';
import { createError } from './injectedErrors.ts';

/** Each interruption costs one more call of the handler. */
const maxInterruptions = 50;

export class DisturbedJob {
  readonly #job: InjectableJob;
  readonly #test: string;
  readonly #attempts: Attempts;

  constructor(job: InjectableJob, test: string, attempts: Attempts) {
    this.#job = job;
    this.#test = test;
    this.#attempts = attempts;
  }

  /** Each attempt gets one effect further, and after the first success there is one more. */
  async sweep(spared: readonly string[] = []): Promise<unknown> {
    const reached = new Set(spared);
    const isNew: EndDecision = (effect) => !reached.has(effect) && reached.add(effect).size <= maxInterruptions;
    for (;;) {
      const result = await this.#attempt(isNew);
      const hasSucceeded = result.status === 'fulfilled';
      if (hasSucceeded && !result.isInterrupted) return this.#runAgain(result);
      const mustRepeat = hasSucceeded ? await this.#canLoseSuccess() : await this.#isRepeatedAfter(result);
      if (!mustRepeat) return unwrap(result);
    }
  }

  async single(effect: string): Promise<unknown> {
    const result = await this.#attempt((each) => each === effect);
    if (effect === '' && result.status === 'fulfilled') return this.#runAgain(result);
    return unwrap((await this.#isRepeatedAfter(result)) ? await this.#attempt() : result);
  }

  async confirm(effect: string): Promise<unknown> {
    const result = await this.#attempt((each) => each === effect);
    const losesSuccess = effect === '' && result.status === 'fulfilled';
    if (losesSuccess) this.#job.record('again', this.#test);
    if (!losesSuccess && !this.#hasStalled(result)) return unwrap(result);

    // The library runs the job again after an error too, and a stall takes much longer.
    const error = createError('socket');
    throw (await this.#isRetriedAfter(error)) ? error : this.#job.retries.stall!();
  }

  async #runAgain(success: AttemptResult): Promise<unknown> {
    if (!(await this.#canLoseSuccess())) return unwrap(success);
    this.#job.record('again', this.#test);
    return unwrap(await this.#attempt());
  }

  #attempt(mustEnd?: EndDecision): Promise<AttemptResult> {
    return this.#attempts.run(this.#job, (effect, interruption) => {
      const isEnded = mustEnd?.(effect, interruption) === true;
      if (isEnded) this.#job.record(this.#job.retries.hasAttemptsLeft ? interruption : 'stalled', this.#test, effect);
      return isEnded;
    });
  }

  async #canLoseSuccess(): Promise<boolean> {
    const { stall, isSuccessFinal } = this.#job.retries;
    if (isSuccessFinal) return false;
    return stall !== undefined || this.#isRetriedAfter(createError('socket'));
  }

  async #isRepeatedAfter(result: AttemptResult): Promise<boolean> {
    if (this.#hasStalled(result)) return true;
    return result.isInterrupted && result.status === 'rejected' && this.#isRetriedAfter(result.reason);
  }

  /** A job without further attempts runs again only as a stall. The error lets it release its connections, as a crash would. */
  #hasStalled({ status, isInterrupted }: AttemptResult): boolean {
    if (status === 'stalled') return true;
    return status === 'rejected' && isInterrupted && !this.#job.retries.hasAttemptsLeft;
  }

  async #isRetriedAfter(error: unknown): Promise<boolean> {
    const { hasAttemptsLeft, refusesRetry } = this.#job.retries;
    return hasAttemptsLeft && !(await refusesRetry?.(error));
  }
}

function unwrap(result: AttemptResult): unknown {
  if (result.status === 'rejected') throw result.reason;
  return result.status === 'fulfilled' ? result.value : undefined;
}
