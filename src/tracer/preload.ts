// The preload: loads the tracer, and starts it before the first line of the program runs.

import { join } from 'node:path';
import type { CachedBundle, Preload } from '../model/contract/launch.ts';
import { type TracerLink, tracerLinkGlobal } from '../model/schedule/lockstep.ts';
import { takeLaunch } from './base/takeLaunch.ts';
import { loadCachedBundle } from './loading/codeCache.ts';
import { moduleScope } from './loading/moduleScope.ts';
import { loadTracerBundle } from './loading/tracerBundle.ts';

export const preload: Preload = { start, loadBundle };
start();

function start(): void {
  const launch = takeLaunch();
  if (launch === undefined) return;
  const link = launch.contract.scheduler === undefined ? undefined : loadScheduler(launch.contract.scheduler, launch.contract.cache);
  try {
    // Both bundles have the same name in stacks, so that one rule hides the frames of both.
    const tracer = loadCachedBundle(join(__dirname, 'tracer.cjs'), __filename, launch.contract.cache);
    const recorder = (tracer.exports as typeof import('./startTracing.ts')).startTracing(launch, moduleScope, link);
    // Saved now, because a server may never end by itself, and again with the functions that load modules and end a thread.
    tracer.save();
    const { afterEnd } = recorder;
    recorder.afterEnd = () => {
      afterEnd();
      tracer.save();
    };
  } catch {
    // The program runs on. The tracer has reported the error in its segment, or the launcher notices that there is none.
  }
  link?.start?.();
}

/** In a simulated cluster, the scheduler gives the thread its pid and its clock before the tracer reads them. */
function loadScheduler(path: string, cache: string): TracerLink {
  const link: TracerLink = {};
  Reflect.set(globalThis, tracerLinkGlobal, link);
  // Its frames are hidden as those of the tracer are, and Node.js must not load it again.
  loadCachedBundle(path, __filename, cache).save();
  require.cache[path] = { id: path, filename: path, loaded: true, exports: {} } as NodeJS.Module;
  Reflect.deleteProperty(globalThis, tracerLinkGlobal);
  return link;
}

function loadBundle(path: string, cache: string | null): CachedBundle {
  return cache === null ? { exports: loadTracerBundle(path), save: () => {} } : loadCachedBundle(path, path, cache);
}
