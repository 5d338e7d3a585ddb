// Watches a tool, such as npm or a package that migrates a database. It is not scheduled, but it can write and start programs.

import { syncBuiltinESMExports } from 'node:module';
import { isMainThread } from 'node:worker_threads';
import type { GuardContract } from '../../model/schedule/consent.ts';
import { startedByUserVariable } from '../../model/schedule/contract.ts';
import type { WritableFolders } from '../../model/schedule/lockstep.ts';
import { isShellLine } from '../../model/schedule/unseenPrograms.ts';
import { watchWrites } from '../files/realWrites.ts';
import { ProgramGuard } from '../guard/programs.ts';
import type { Internals } from '../internals.ts';
import { type LogLimit, openLimitLog } from '../limitLog.ts';
import { beforeSpawn, commandOf, type Inheritance, passToProcess, passToWorkers } from './passOn.ts';

interface WatchedRun extends Inheritance {
  /** The folder of its logs. */
  readonly folder: string;
  /** Undefined if writes are not watched. */
  readonly folders: WritableFolders | undefined;
  readonly guard: GuardContract | undefined;
  readonly isTestRunner: boolean;
}

/** @param hasUserCode - whether the tool has loaded user code, from when on it is watched as any other thread */
export function watchTool(internals: Internals, run: WatchedRun, hasUserCode: () => boolean): void {
  const isOfUser = process.env[startedByUserVariable] !== undefined;
  const programs = new ProgramGuard(internals, run.folder, run.guard);
  programs.guardUnknownApis(internals);
  const logLimit = openLimitLog(internals, run.folder);
  const logWrite: LogLimit = (...limit) => {
    if (!hasUserCode()) logLimit(...limit);
  };
  const writesForUser = isOfUser || !run.isTestRunner;
  if (writesForUser && run.folders) watchWrites(internals, run.folders, logWrite);

  beforeSpawn(internals, (spawned) => {
    if (hasUserCode()) return true;
    const isScript = isShellLine(commandOf(spawned));
    if (isOfUser || isScript) passToProcess(spawned, run, isOfUser);
    // Test runners start helpers such as esbuild directly, and loaders do so in a worker.
    const isOwnHelper = !isScript && (run.isTestRunner || !isMainThread);
    return isOwnHelper || programs.mayStart(spawned);
  });
  if (isOfUser) passToWorkers(run);
  if (writesForUser) syncBuiltinESMExports();
}
