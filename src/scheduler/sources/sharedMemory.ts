// Logs where a program with workers creates shared memory. Its threads use that in real time, in an order that no schedule has.

import { isMainThread } from 'node:worker_threads';
import { shortLocation } from '../../model/trace/sourceLocation.ts';
import { interceptNew } from '../../tracer/base/patch.ts';
import type { LogLimit } from '../limitLog.ts';
import type { Sites } from '../sites.ts';
import type { Resources } from './resources.ts';

export function watchSharedMemory(resources: Resources, sites: Sites, logLimit: LogLimit): void {
  const lines = new Set<string>();
  let hasOtherThread = !isMainThread;
  const log = (): void => {
    if (hasOtherThread) for (const line of lines) logLimit('sharedMemory', line);
  };
  resources.onCreate((_resource, { type, operation }) => {
    hasOtherThread ||= type === 'WORKER' && !operation.site.isBackground;
    if (type === 'WORKER') log();
  });
  interceptNew(globalThis, 'SharedArrayBuffer', (original, args, newTarget) => {
    const place = sites.findDirectUserCode();
    if (place !== null) lines.add(shortLocation(place));
    log();
    return Reflect.construct(original, args, newTarget);
  });
}
