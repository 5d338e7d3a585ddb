// The ways in which `explore --retry` disturbs one job. Each returns what the library gets in place of the result of the handler.

import type { InjectableJob } from '../../model/schedule/retries.ts';
import { type AttemptResult, type Attempts, createLostResponse, type LossDecision } from './attempts.ts';

/** Each loss costs one more call of the handler. */
const maxLosses = 50;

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
    const lost = new Set(spared);
    const isNew: LossDecision = (effect) => !lost.has(effect) && lost.add(effect).size <= maxLosses;
    for (;;) {
      const result = await this.#attempt(hasRetriesLeft(this.#job) ? isNew : undefined);
      const hasSucceeded = result.status === 'fulfilled';
      if (hasSucceeded && !result.hasLost) return this.#runAgain();
      if (!hasSucceeded && !this.#isRetriedAfterLoss(result)) return unwrap(result);
    }
  }

  async single(effect: string): Promise<unknown> {
    const result = await this.#attempt((each) => each === effect);
    if (effect === '' && result.status === 'fulfilled') return this.#runAgain();
    return unwrap(this.#isRetriedAfterLoss(result) ? await this.#attempt() : result);
  }

  /** The library gets the error. A success is lost by an error too, or else by a stall, which takes much longer. */
  async confirm(effect: string): Promise<unknown> {
    const value = unwrap(await this.#attempt((each) => each === effect));
    if (effect !== '') return value;
    this.#job.record('again', this.#test);
    throw hasRetriesLeft(this.#job) ? createLostResponse() : this.#job.retries.stall!();
  }

  async #runAgain(): Promise<unknown> {
    this.#job.record('again', this.#test);
    return unwrap(await this.#attempt());
  }

  #attempt(mustLose?: LossDecision): Promise<AttemptResult> {
    return this.#attempts.run(this.#job.callHandler, (effect) => {
      const isLost = mustLose?.(effect) === true;
      if (isLost) this.#job.record('lost', this.#test, effect);
      return isLost;
    });
  }

  #isRetriedAfterLoss(result: AttemptResult): boolean {
    return result.hasLost && result.status === 'rejected' && this.#job.retries.followError(result.reason);
  }
}

export function hasRetriesLeft({ retries }: InjectableJob): boolean {
  return retries.followError(createLostResponse());
}

function unwrap(result: AttemptResult): unknown {
  if (result.status === 'rejected') throw result.reason;
  return result.value;
}
