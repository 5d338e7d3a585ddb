// Passes the call of a job's handler to the injector of `explore --retry`, and records each of its calls as an attempt.

import type { InjectableJob, Injector, Retries } from '../../../model/schedule/retries.ts';
import { Handling } from './handling.ts';
import type { CallObserver } from './items.ts';

/** The call with which a library runs its handler. */
export interface HandlerCall {
  readonly promiseClass: PromiseConstructor;
  /** Starts to observe it, as before each call. */
  observe(): CallObserver | undefined;
  /** Ends the observation by the library's probes, which would see only the first attempt. */
  take(): void;
  invoke(): unknown;
}

/** How many attempts the injector has made before the one that is about to start. Its library knows nothing of them. */
export const injectedAttempts = { count: 0 };

/** For a library in which an abandoned attempt counts as a failed one. An error then has the result of a stall, without its long wait. */
export function retriesOfLimit(hasAttemptsLeft: boolean): Retries {
  return { hasAttemptsLeft, stall: hasAttemptsLeft ? () => new Error('The worker has abandoned the job.') : undefined };
}

export function callWithInjector(injector: Injector | undefined, call: HandlerCall): unknown {
  const first = call.observe();
  const job = first instanceof Handling ? first.describeJob() : undefined;
  if (injector === undefined || job === undefined) return call.invoke();

  let handling = first as Handling;
  let count = 0;
  let lastError: unknown;
  const callHandler: InjectableJob['callHandler'] = async (onStart) => {
    if (count > 0) {
      handling.end('retried', lastError);
      handling = observeAgain(call, count);
    }
    count++;
    lastError = undefined;
    const own = handling;
    onStart((effect) => own.recordEffect(effect));
    try {
      return await invokeAs(own, call);
    } catch (error) {
      lastError = error;
      throw error;
    }
  };
  const injectable: InjectableJob = {
    ...job,
    promiseClass: call.promiseClass,
    callHandler,
    callUndisturbed(onStart) {
      onStart((effect) => handling.recordEffect(effect));
      return call.invoke();
    },
    record: (step, test, effect = '') => handling.recordInjection(step, test, effect),
  };
  const result = injector.disturb(injectable);
  if (result === undefined) return injector.follow(injectable);

  call.take();
  result.then(
    () => handling.fulfilled(),
    // Only the injector's own errors are not those of the handler. The library runs the job again after them, also if it stalls.
    (error) => (error === lastError ? handling.rejected(error) : handling.end('retried')),
  );
  return result;
}

function observeAgain(call: HandlerCall, earlierCount: number): Handling {
  injectedAttempts.count = earlierCount;
  const handling = call.observe() as Handling;
  injectedAttempts.count = 0;
  call.take();
  return handling;
}

function invokeAs(handling: Handling, call: HandlerCall): unknown {
  try {
    return call.invoke();
  } finally {
    handling.returned();
  }
}
