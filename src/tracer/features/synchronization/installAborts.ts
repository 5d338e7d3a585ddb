// Records calls of `AbortController.abort` with the listeners that they run, and the timers of `AbortSignal.timeout`.

import { util } from '../../base/nodeUtil.ts';
import { getterOf, guarded, patchMethod, type RegisterPatch, replaceFunction } from '../../base/patchMethod.ts';
import { withRaisedStackTraceLimit } from '../../base/stackTraceLimit.ts';
import type { Recorder } from '../../recording/recorder.ts';
import type { AsyncResources } from '../../tasks/asyncResources.ts';

// Captured at startup, because the program may replace it, and the tracer does.
const { getCallSites } = util;
/** More than the number of the tracer's frames in a call of `abort`, so that the caller is included. */
const callDepth = 10;

/** The number of the tracer's frames below the listeners: the patch of `abort` and `withRaisedStackTraceLimit`. */
const tracerFrames = 3;

/** Aborting a signal that is already aborted has no effect, and is not recorded. */
export function installAborts(recorder: Recorder, resources: AsyncResources, registerPatch: RegisterPatch): void {
  const signalOf = getterOf<AbortSignal>(AbortController.prototype, 'signal');
  const isAborted = getterOf<boolean>(AbortSignal.prototype, 'aborted');
  const begin = (controller: unknown): boolean => {
    // Not at level `watch`: reading the stack takes longer than a request, and each `pipeline` calls `abort`.
    if (!recorder.hasFullDetail) return false;
    if (Reflect.apply(isAborted, Reflect.apply(signalOf, controller, []), []) || isNodeInternal()) return false;
    recorder.begin().abort(recorder.now());
    return true;
  };
  replaceFunction(AbortController.prototype, 'abort', registerPatch, () => ({
    apply(target, controller, args) {
      let isOpen = false;
      guarded(() => {
        isOpen = begin(controller);
      });
      try {
        return withRaisedStackTraceLimit(tracerFrames, true, () => Reflect.apply(target, controller, args));
      } finally {
        if (isOpen) guarded(() => recorder.begin().abortEnd(recorder.now()));
      }
    },
  }));
  patchMethod(AbortSignal, 'timeout', registerPatch, (_self, _args, proceed) => {
    const before = resources.lastAsyncId;
    const signal = proceed();
    // The newest async resource is the signal's timer.
    guarded(() => {
      if (resources.lastAsyncId !== before) recorder.begin().asyncAborts(resources.lastAsyncId);
    });
    return signal;
  });
}

/** Whether Node itself called `abort`: `fetch` and web streams use internal controllers to forward an abort. */
function isNodeInternal(): boolean {
  const sites = getCallSites(callDepth);
  const caller = sites.find(({ scriptName }) => scriptName !== sites[0]?.scriptName);
  return caller !== undefined && /^node:internal\/(?:deps|webstreams)\//.test(caller.scriptName);
}
