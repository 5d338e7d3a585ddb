// Runs one attempt of a job, in which at most one effect loses its response.
//
// The bytes stay as they are, because a client would reconnect and send its command again. Instead, the first code of the user that the
// response reaches gets an error: an `await`, or a reaction, such as those of `catch` and `Promise.allSettled`. That code must run in the
// turn of the response, so a timer never fails. If a package sends a further command first, the response to that one takes its place.

import { AsyncLocalStorage } from 'node:async_hooks';
import { hashText } from '../../model/schedule/random.ts';
import type { ResponseListener } from '../../model/schedule/retries.ts';
import { intercept } from '../../tracer/base/patch.ts';
import type { Sites } from '../sites.ts';

/** Decides whether the effect with this hash loses its response. */
export type LossDecision = (effect: string) => boolean;

export type AttemptResult = PromiseSettledResult<unknown> & { readonly hasLost: boolean };

interface Effect {
  readonly name: string;
  /** Whether it has reached code of the user. */
  isSeen: boolean;
}

interface Attempt {
  /** Undefined once it has lost a response, or has ended. */
  mustLose: LossDecision | undefined;
  hasLost: boolean;
  /** The one whose response has arrived in this turn. */
  effect: Effect | undefined;
}

// A test can replace it with a fake timer.
const realSetImmediate = setImmediate;

export function createLostResponse(): Error {
  return Object.assign(new Error('read ECONNRESET: the search for retries has dropped this response'), { code: 'ECONNRESET' });
}

export class Attempts {
  readonly #context = new AsyncLocalStorage<Attempt>();
  readonly #sites: Sites;
  readonly #patched = new WeakSet<PromiseConstructor>();

  constructor(sites: Sites) {
    this.#sites = sites;
  }

  async run(callHandler: () => Promise<unknown>, mustLose: LossDecision): Promise<AttemptResult> {
    const attempt: Attempt = { mustLose, hasLost: false, effect: undefined };
    const [result] = await Promise.allSettled([this.#context.run(attempt, callHandler)]);
    attempt.mustLose = undefined;
    return { ...result, hasLost: attempt.hasLost };
  }

  /** Lets the reactions that the user's code adds within an attempt get the error too. */
  watchReactions(promiseClass: PromiseConstructor): void {
    if (this.#patched.has(promiseClass)) return;
    this.#patched.add(promiseClass);
    intercept(promiseClass.prototype, 'then', (then, promise, [onFulfilled, onRejected]) => {
      const attempt = this.#context.getStore();
      const lines = attempt?.mustLose === undefined ? undefined : this.#sites.findLinesOfReaction();
      if (lines === undefined) return Reflect.apply(then, promise, [onFulfilled, onRejected]);
      const react = (value: unknown): unknown => {
        const error = see(attempt!, () => lines);
        if (error === undefined) return typeof onFulfilled === 'function' ? onFulfilled(value) : value;
        if (typeof onRejected === 'function') return onRejected(error);
        throw error;
      };
      return Reflect.apply(then, promise, [react, onRejected]);
    });
  }

  expectResponse(): ResponseListener | undefined {
    const attempt = this.#context.getStore();
    if (attempt?.mustLose === undefined) return undefined;
    const earlier = attempt.effect;
    let own: Effect | undefined;
    return (name) => {
      if (name !== undefined) own ??= { name, isSeen: false };
      const effect = own ?? earlier;
      if (effect === undefined || effect.isSeen) return;
      attempt.effect = effect;
      realSetImmediate(() => {
        if (attempt.effect === effect) attempt.effect = undefined;
      });
    };
  }

  resume(): Error | undefined {
    const attempt = this.#context.getStore();
    return attempt && see(attempt, () => this.#sites.findUserLines());
  }

  recover(): void {
    const effect = this.#context.getStore()?.effect;
    if (effect !== undefined) effect.isSeen = true;
  }
}

/** Code of the user continues at these lines. Returns the error that it gets instead of a response. */
function see(attempt: Attempt, findLines: () => readonly string[]): Error | undefined {
  const { effect } = attempt;
  if (effect === undefined || effect.isSeen) return undefined;
  effect.isSeen = true;
  if (!attempt.mustLose?.(hashText([effect.name, ...findLines()].join(' ')).toString(36))) return undefined;

  attempt.mustLose = undefined;
  attempt.hasLost = true;
  return createLostResponse();
}
