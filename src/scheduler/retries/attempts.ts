// Runs one attempt of a job, in which at most one effect loses its response.
//
// The bytes stay as they are, because a client would reconnect and send its command again. Instead, the first `await` of the attempt that
// resumes after an effect throws. Its `catch` and `finally` blocks then run as after a real error of the connection.

import { AsyncLocalStorage } from 'node:async_hooks';
import { hashText } from '../../model/schedule/random.ts';
import type { EffectListener } from '../../model/schedule/retries.ts';

/** Decides whether the effect with this hash loses its response. */
export type LossDecision = (effect: string) => boolean;

export type AttemptResult = PromiseSettledResult<unknown> & { readonly hasLost: boolean };

interface Attempt {
  /** Undefined once it has lost a response, or has ended. */
  mustLose: LossDecision | undefined;
  hasLost: boolean;
  /** The name of the effect that no `await` has seen yet. */
  effect: string | undefined;
}

export function createLostResponse(): Error {
  return Object.assign(new Error('read ECONNRESET: the search for retries has dropped this response'), { code: 'ECONNRESET' });
}

export class Attempts {
  readonly #context = new AsyncLocalStorage<Attempt>();
  readonly #findCallers: () => readonly string[];

  /** `findCallers`: returns the lines of the user on the stack, with those of the functions that await the running one. */
  constructor(findCallers: () => readonly string[]) {
    this.#findCallers = findCallers;
  }

  async run(callHandler: () => Promise<unknown>, mustLose?: LossDecision): Promise<AttemptResult> {
    const attempt: Attempt = { mustLose, hasLost: false, effect: undefined };
    const [result] = await Promise.allSettled([this.#context.run(attempt, callHandler)]);
    attempt.mustLose = undefined;
    return { ...result, hasLost: attempt.hasLost };
  }

  startEffect(): EffectListener | undefined {
    const attempt = this.#context.getStore();
    if (attempt?.mustLose === undefined) return undefined;
    return (name) => {
      attempt.effect = name;
    };
  }

  resume(): Error | undefined {
    const attempt = this.#context.getStore();
    if (attempt?.effect === undefined) return undefined;
    const effect = hashText([attempt.effect, ...this.#findCallers()].join(' ')).toString(36);
    attempt.effect = undefined;
    if (!attempt.mustLose?.(effect)) return undefined;

    attempt.mustLose = undefined;
    attempt.hasLost = true;
    return createLostResponse();
  }

  recover(): void {
    const attempt = this.#context.getStore();
    if (attempt !== undefined) attempt.effect = undefined;
  }
}
