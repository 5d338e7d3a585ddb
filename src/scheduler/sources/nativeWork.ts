// Notices native code that works or reads the clock without a callback that the scheduler could see.

import { intercept } from '../../tracer/base/patch.ts';
import type { WallClock } from '../wallClock.ts';

/** Entries of `process.moduleLoadList` for the modules whose native code reads the clock by itself. */
const sqlite = 'NativeModule sqlite';
const withRealClock = [sqlite, 'NativeModule ffi', 'NativeModule wasi'];

/**
 * Returns a function to call before time passes, which checks the modules of Node.js that were loaded.
 * @param onUnseenWork - is called when work starts that can continue the program outside of a step
 */
export function watchNativeWork(wallClock: WallClock, hasVirtualSqlite: boolean, onUnseenWork?: () => void): () => void {
  for (const [owner, name] of [
    [process, 'dlopen'],
    [Atomics, 'waitAsync'],
  ] as const) {
    intercept(owner, name, (call, self, args) => {
      wallClock.share();
      onUnseenWork?.();
      return Reflect.apply(call, self, args);
    });
  }
  if (onUnseenWork !== undefined) watchCompiling(onUnseenWork);
  const { moduleLoadList } = process as unknown as { readonly moduleLoadList: readonly string[] };
  // With `hasVirtualSqlite`, the date functions of SQLite have been replaced.
  const watched = withRealClock.filter((name) => name !== sqlite || !hasVirtualSqlite);
  let checked = 0;
  return () => {
    if (watched.some((name) => moduleLoadList.includes(name, checked))) wallClock.share();
    checked = moduleLoadList.length;
  };
}

/** V8 compiles WebAssembly in threads of its own. With `--jitless`, it has none. */
function watchCompiling(onStart: () => void): void {
  const compiler: object | undefined = Reflect.get(globalThis, 'WebAssembly');
  if (compiler === undefined) return;
  for (const name of ['compile', 'compileStreaming', 'instantiate', 'instantiateStreaming'])
    intercept(compiler, name, (call, self, args) => {
      onStart();
      return Reflect.apply(call, self, args);
    });
}
