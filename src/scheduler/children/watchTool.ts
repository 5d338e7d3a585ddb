// Watches a tool that the user's code has started, such as a package that migrates a database. It is not scheduled, but it can write.

import { syncBuiltinESMExports } from 'node:module';
import { sep } from 'node:path';
import { startedByUserVariable } from '../../model/schedule/contract.ts';
import type { WritableFolders } from '../../model/schedule/lockstep.ts';
import { watchWrites } from '../files/realWrites.ts';
import type { Internals } from '../internals.ts';
import { openLimitLog } from '../limitLog.ts';
import { beforeSpawn, type Inheritance, passToProcess, passToWorkers } from './passOn.ts';
import { findUnseenPrograms } from './unseenPrograms.ts';

/** Where npm and test runners keep their own logs and caches. */
const caches = /\/(?:node_modules\/\.(?:cache|vite[^/]*)|\.npm|_cacache|_update-notifier-last-checked|_logs\/[^/]+-debug-\d+\.log)(?:\/|$)/;

interface WatchedRun extends Inheritance {
  /** The folder of its logs. */
  readonly folder: string;
  readonly folders: WritableFolders;
}

/** @param isScheduled - whether the tool has loaded user code, from when on it is watched as any other thread */
export function watchTool(internals: Internals, run: WatchedRun, isScheduled: () => boolean): void {
  if (process.env[startedByUserVariable] === undefined) return;
  const logLimit = openLimitLog(internals, run.folder);
  const lookup = watchWrites(internals, run.folders, (kind, path) => {
    if (!isScheduled() && !caches.test(path.replaceAll(sep, '/'))) logLimit(kind, path);
  });
  beforeSpawn(internals, (spawned) => {
    if (isScheduled()) return;
    for (const name of findUnseenPrograms(spawned, lookup)) logLimit('unseenProgram', name);
    passToProcess(spawned, run, true);
  });
  passToWorkers(run);
  syncBuiltinESMExports();
}
