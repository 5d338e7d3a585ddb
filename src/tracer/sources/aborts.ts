// Records calls of `AbortController.abort` with the listeners that they run, and the timers of `AbortSignal.timeout`.

import { attempt } from '../../model/attempt.ts';
import { guarded } from '../base/guard.ts';
import { apply } from '../base/intrinsics.ts';
import { util } from '../base/nodeUtil.ts';
import { intercept, observe } from '../base/patch.ts';
import { getterOf } from '../base/properties.ts';
import { lowerLimit, raiseLimit } from '../base/stackTraceLimit.ts';
import type { Feature, Tracer } from './feature.ts';
import { SignalUses } from './signalUses.ts';

// Captured at startup, because the program may replace it, and the tracer does.
const { getCallSites } = util;
/** More than the number of the tracer's frames in a call of `abort`, so that the caller is included. */
const callDepth = 10;

export const aborts: Feature = { name: 'aborts', level: 'watch', start: installAborts };

/** Aborting a signal that is already aborted has no effect, and is not recorded. */
function installAborts(tracer: Tracer): void {
  const { recorder, resources } = tracer;
  const signalOf = getterOf<AbortSignal>(AbortController.prototype, 'signal');
  const isAborted = getterOf<boolean>(AbortSignal.prototype, 'aborted');
  const uses = new SignalUses(tracer, isAborted);
  const begin = (controller: unknown): boolean => {
    // Not at level `watch`: reading the stack takes longer than a request, and each `pipeline` calls `abort`.
    if (!recorder.hasFullDetail) return false;
    // The getter throws for an invalid receiver, as `abort` is about to.
    if (attempt(() => apply(isAborted, apply(signalOf, controller, []), [])) !== false) return false;
    const script = callingScript();
    // `fetch` and web streams use internal controllers to forward an abort.
    if (/^node:internal\/(?:deps|webstreams)\//.test(script)) return false;
    if (!script.startsWith('node:')) uses.recordAbort(controller as object);
    recorder.begin().abort(recorder.now());
    return true;
  };
  intercept(AbortController.prototype, 'abort', (abort, controller, args) => {
    const isOpen = guarded('aborts', begin, controller);
    const limit = raiseLimit();
    try {
      return apply(abort, controller, args);
    } finally {
      lowerLimit(limit);
      if (isOpen) guarded('aborts', () => recorder.begin().abortEnd(recorder.now()));
    }
  });
  observe('aborts', AbortSignal, 'timeout', {
    after() {
      if (!resources.isEnabled) return;
      // The newest async resource is the signal's timer.
      recorder.begin().asyncAborts(resources.lastAsyncId);
      uses.watchChecks();
    },
  });
}

/** The script that has called `abort`; empty if unknown. */
function callingScript(): string {
  const sites = getCallSites(callDepth);
  return sites.find(({ scriptName }) => scriptName !== sites[0]?.scriptName)?.scriptName ?? '';
}
