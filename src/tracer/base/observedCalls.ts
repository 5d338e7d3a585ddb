// Observes calls of internal Node.js functions without the program noticing.

import { guarded, type RegisterPatch, replaceFunction } from './patchMethod.ts';
import { withRaisedStackTraceLimit } from './stackTraceLimit.ts';

/** Called before each observed call. @returns a function that receives the result, unless the call throws */
export type Observer = (self: object, args: readonly unknown[]) => ((result: unknown) => void) | undefined;

/**
 * Patches `owner[name]`. The observed function must not run user code. The stacks of its errors are as long as in an untraced program.
 * @param owner - undefined if this Node.js version doesn't have it; then nothing is patched
 */
export function observeCalls(
  owner: object | undefined,
  name: string,
  registerPatch: RegisterPatch,
  observer: Observer,
  isOfInterest: (args: readonly unknown[]) => boolean,
): void {
  if (owner === undefined) return;
  replaceFunction(owner, name, registerPatch, () => ({
    apply(target, self: object, args: unknown[]) {
      const onResult = isOfInterest(args) ? callObserver(observer, self, args) : undefined;
      const result = withRaisedStackTraceLimit(tracerFrames, false, () => Reflect.apply(target, self, args as never[]));
      if (onResult !== undefined) guarded(() => onResult(result));
      return result;
    },
  }));
}

function callObserver(observer: Observer, self: object, args: readonly unknown[]): ((result: unknown) => void) | undefined {
  try {
    return observer(self, args);
  } catch {
    return undefined;
  }
}

/**
 * Number of stack frames that a patch adds: the proxy trap, {@link withRaisedStackTraceLimit} and the function that it calls.
 * They are removed from stack traces later.
 */
const tracerFrames = 3;
