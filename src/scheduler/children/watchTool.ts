// Watches a tool, such as npm or a package that migrates a database. It is not scheduled, but it can write and start programs.

import { syncBuiltinESMExports } from 'node:module';
import { sep } from 'node:path';
import { startedByUserVariable } from '../../model/schedule/contract.ts';
import type { WritableFolders } from '../../model/schedule/lockstep.ts';
import { isShellLine } from '../../model/schedule/unseenPrograms.ts';
import { FileLookup } from '../files/fileLookup.ts';
import { watchWrites } from '../files/realWrites.ts';
import type { Internals } from '../internals.ts';
import { type LogLimit, openLimitLog } from '../limitLog.ts';
import { beforeSpawn, commandOf, type Inheritance, passToProcess, passToWorkers } from './passOn.ts';
import { findUnseenPrograms } from './unseenPrograms.ts';

/** Where npm and test runners keep their own logs and caches. */
const caches = /\/(?:node_modules\/\.(?:cache|vite[^/]*)|\.npm|_cacache|_update-notifier-last-checked|_logs\/[^/]+-debug-\d+\.log)(?:\/|$)/;

export function withoutCaches(logLimit: LogLimit): LogLimit {
  return (kind, name) => {
    if (kind !== 'realFile' || !caches.test(name.replaceAll(sep, '/'))) logLimit(kind, name);
  };
}

interface WatchedRun extends Inheritance {
  /** The folder of its logs. */
  readonly folder: string;
  readonly folders: WritableFolders;
}

/** @param isScheduled - whether the tool has loaded user code, from when on it is watched as any other thread */
export function watchTool(internals: Internals, run: WatchedRun, isScheduled: () => boolean): void {
  const isOfUser = process.env[startedByUserVariable] !== undefined;
  const logLimit = openLimitLog(internals, run.folder);
  const logWrite = withoutCaches((kind, path) => {
    if (!isScheduled()) logLimit(kind, path);
  });
  const lookup = isOfUser ? watchWrites(internals, run.folders, logWrite) : new FileLookup(internals);
  beforeSpawn(internals, (spawned) => {
    // A tool gives the user's scripts to a shell, and starts its own helpers, such as esbuild, directly.
    if (isScheduled() || !(isOfUser || isShellLine(commandOf(spawned)))) return;
    for (const name of findUnseenPrograms(spawned, lookup)) logLimit('unseenProgram', name);
    passToProcess(spawned, run, isOfUser);
  });
  if (!isOfUser) return;
  passToWorkers(run);
  syncBuiltinESMExports();
}
