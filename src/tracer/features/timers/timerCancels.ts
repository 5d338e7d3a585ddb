// Records the cancellation of timers.

import { guarded, type RegisterPatch, replaceFunction } from '../../base/patchMethod.ts';
import type { Recorder } from '../../recording/recorder.ts';

interface TimerInternals {
  readonly _destroyed?: boolean;
  readonly [key: symbol]: unknown;
}

// Captured at startup, because the program may replace it.
const { apply } = Reflect;

/**
 * Patches the functions that cancel timers. A `destroy` hook would also see the internal timers of Node.js, but it adds a cost to
 * each tick and each timer that fires, is called a turn late, and can't distinguish a cancelled timer from one that has fired.
 * @param timeout - any timeout; the methods of its prototype that cancel timers are patched too
 */
export function installTimerCancels(recorder: Recorder, timeout: object, registerPatch: RegisterPatch, currentSite: () => number): void {
  const idKey = Object.getOwnPropertySymbols(timeout).find(({ description }) => description === 'asyncId')!;
  const record = (timer: unknown): void => {
    // At level `watch`, timers have no records, and any record would record the calls in progress.
    if (!recorder.hasFullDetail) return;
    guarded(() => {
      const id = asyncIdOf(timer, idKey);
      if (id === 0) return;
      const site = currentSite();
      recorder.begin().asyncCancel(recorder.now(), id);
      if (site !== 0) recorder.observe('timerCleared', site, {}, true);
    });
  };
  const timers = process.getBuiltinModule('node:timers');
  for (const name of ['clearTimeout', 'clearInterval', 'clearImmediate'] as const) {
    const isShared = timers[name] === globalThis[name];
    const replacement = replaceFunction(timers, name, registerPatch, () => ({
      apply(target, self, args) {
        record(args[0]);
        return apply(target, self, args);
      },
    }));
    if (isShared) Object.defineProperty(globalThis, name, { value: replacement });
  }
  for (const name of ['close', Symbol.dispose]) {
    replaceFunction(Object.getPrototypeOf(timeout) as object, name, registerPatch, () => ({
      apply(target, self, args) {
        record(self);
        return apply(target, self, args);
      },
    }));
  }
}

/** @returns the async id of a timer that can still fire, otherwise 0. The primitive value of a timer is its async id. */
function asyncIdOf(timer: unknown, idKey: symbol): number {
  if (typeof timer === 'number' || typeof timer === 'string') return Number(timer) || 0;
  if (typeof timer !== 'object' || timer === null || (timer as TimerInternals)._destroyed === true) return 0;
  const id = (timer as TimerInternals)[idKey];
  return typeof id === 'number' ? id : 0;
}
