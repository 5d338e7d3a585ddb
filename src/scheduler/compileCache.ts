// Lets the runs of a search share their compiled code and stripped types, which are a quarter of the time of a short run.

import Module, { syncBuiltinESMExports } from 'node:module';
import { intercept } from '../tracer/base/patch.ts';

/**
 * Unlike `NODE_COMPILE_CACHE`, this leaves the environment alone. Node.js itself declines if that variable names a cache of the user, or
 * if `NODE_DISABLE_COMPILE_CACHE` is set.
 */
export function shareCompiledCode(folder: string): void {
  // Coverage is less precise for cached code.
  if (process.env.NODE_V8_COVERAGE) return;
  const enabled = Module.enableCompileCache(folder);
  if (enabled.status !== Module.constants.compileCacheStatus.ENABLED) return;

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
