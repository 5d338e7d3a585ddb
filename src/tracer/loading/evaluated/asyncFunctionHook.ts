// Instruments modules that Vite's module runner evaluates with `new AsyncFunction(…names, code)`.

import { type RegisterPatch, replaceFunction } from '../../patching/patchMethod.ts';
import type { ModuleScope } from '../moduleScope.ts';
import type { InstrumentEvaluated } from './evaluatedSource.ts';

/** V8 puts two lines before the body, and Vite's source maps count them. */
const headerLines = '\n\n';

export function installAsyncFunctionHook(instrument: InstrumentEvaluated, scope: ModuleScope, registerPatch: RegisterPatch): void {
  const prototype = Object.getPrototypeOf(async () => {}) as object;
  replaceFunction(prototype, 'constructor', registerPatch, (original) => ({
    construct(_target, args: unknown[], newTarget) {
      const body = args.at(-1);
      const scriptName = typeof body === 'string' ? /\n\/\/# sourceURL=(.+)/.exec(body)?.[1] : undefined;
      const code = scriptName === undefined ? undefined : instrument(headerLines + body, scriptName, 'module');
      return scope.construct(original, code === undefined ? args : args.with(-1, code.replace(headerLines, '')), newTarget);
    },
  }));
}
