// The probes of errors: see transform/errors/.

import { type ErrorStep, errorSteps } from '../../../model/kinds/errorSteps.ts';
import { fail } from '../../base/guard.ts';
import { isObject } from '../../base/properties.ts';
import { thrownInWrappers } from '../../loading/fatalExcerpt.ts';
import type { Tracer } from '../../sources/feature.ts';
import { currentActivity } from '../../tasks/currentActivity.ts';
import { arrivalOf } from './arrivals.ts';
import { errorRecorderOf } from './errorRecorder.ts';
import { returnedPromisesOf } from './returnedPromises.ts';

interface ErrorProbes {
  /**
   * The code does something with `error`. `step`: a code in `errorSteps`.
   * @param task - the coroutine, if an `await` can have thrown the error, so that the coroutine has not reported that it runs
   * @param response - the parameter of a request handler that may be its response
   */
  E<T>(site: number, step: number, error: T, task?: number, response?: unknown): T;
  /** A callback of the framework, such as `next`, becomes the handler of a rejection. @returns the function to use instead */
  F(site: number, callback: unknown, response: unknown): unknown;
  /** A request handler returns `value`. */
  R<T>(site: number, value: T): T;
}

/** The probes of these steps also get values that are no errors, such as the null of a callback. */
const checkedSteps: readonly ErrorStep[] = ['passed on', 'responded'];

export function createErrorProbes(tracer: Tracer, resume: (task: number, value: undefined) => void): ErrorProbes {
  const { recorder } = tracer;
  const errors = errorRecorderOf(tracer);
  const returned = returnedPromisesOf(tracer);
  const report = (site: number, step: ErrorStep, error: unknown, task: number, response: unknown): void => {
    if (step === 'left handler' && task === 0 && isObject(error)) thrownInWrappers.add(error);
    if (!errors.takeBudget(site)) return;
    const isAwaited = task !== 0 && recorder.isReactionPending;
    if (task !== 0) resume(task, undefined);
    errors.record(site, step, error, { isAwaited, ...arrivalOf(recorder, response, currentActivity.contextId), returnedNs: 0 });
  };
  return {
    E(site, code, error, task = 0, response = undefined) {
      try {
        const step = errorSteps[code]!;
        if (!checkedSteps.includes(step) || errors.isErrorValue(error)) report(site, step, error, task, response);
      } catch (failure) {
        fail('errors', failure);
      }
      return error;
    },
    F(site, callback, response) {
      if (typeof callback !== 'function') return callback;
      return (error: unknown): unknown => {
        try {
          report(site, 'passed on', error, 0, response);
        } catch (failure) {
          fail('errors', failure);
        }
        return callback(error);
      };
    },
    R(site, value) {
      try {
        if (errors.isServer && typeof value === 'object') returned.add(site, value);
      } catch (failure) {
        fail('errors', failure);
      }
      return value;
    },
  };
}
