// Lets the runs of a search share their compiled code and stripped types, which are a quarter of the time of a short run.

import Module, { syncBuiltinESMExports } from 'node:module';
import { intercept } from '../tracer/base/patch.ts';

/**
 * The program sees no `NODE_COMPILE_CACHE` of the search. Node.js itself declines if that variable names a cache of the user, or if
 * `NODE_DISABLE_COMPILE_CACHE` is set.
 */
export function shareCompiledCode(folder: string): void {
  // Coverage is less precise for cached code.
  if (process.env.NODE_V8_COVERAGE) return;
  const { ENABLED } = Module.constants.compileCacheStatus;
  const isFromStart = process.env.NODE_COMPILE_CACHE === folder;
  if (isFromStart) delete process.env.NODE_COMPILE_CACHE;
  const enabled = isFromStart ? { status: ENABLED, directory: folder } : Module.enableCompileCache(folder);
  if (enabled.status !== ENABLED) return;

  // A thread has only one cache. A program that asks for its own gets this one, and any other program sees none.
  let hasAsked = false;
  intercept(Module, 'getCompileCacheDir', (getFolder) => (hasAsked ? getFolder() : undefined));
  intercept(Module, 'enableCompileCache', (enable, self, args) => {
    const again = Reflect.apply(enable, self, args);
    const result = hasAsked ? again : enabled;
    hasAsked = true;
    return result;
  });
  syncBuiltinESMExports();
}
