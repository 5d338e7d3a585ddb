// Watches the files that user code writes and the programs that it starts, in scheduled and unscheduled runs.

import type { SchedulerContract } from '../model/schedule/contract.ts';
import { isInPackage } from '../model/userCode.ts';
import { beforeSpawn, type Inheritance, passToProcess, passToWorkers, type Spawned } from './children/passOn.ts';
import { type WriteListeners, watchWrites } from './files/realWrites.ts';
import type { ProgramGuard } from './guard/programs.ts';
import type { Internals } from './internals.ts';
import { openLimitLog } from './limitLog.ts';
import type { Project } from './project.ts';
import type { Scripts } from './scripts.ts';
import { Sites } from './sites.ts';

export interface WatchedThread {
  readonly folder: string;
  readonly contract: SchedulerContract;
  readonly inheritance: Inheritance;
  readonly internals: Internals;
  readonly project: Project;
  readonly scripts: Scripts;
  readonly programs: ProgramGuard;
}

/** @param actsForUser - false for the programs that loaders and test runners start for themselves, such as esbuild */
export function watchFilesAndChildren(
  { internals, folder, contract, inheritance, programs }: WatchedThread,
  actsForUser: (spawned: Spawned) => boolean,
  listeners: WriteListeners,
): void {
  if (contract.folders) watchWrites(internals, contract.folders, openLimitLog(internals, folder), listeners);
  beforeSpawn(internals, (spawned) => {
    const isOfUser = actsForUser(spawned);
    passToProcess(spawned, inheritance, isOfUser);
    return !isOfUser || programs.mayStart(spawned);
  });
  passToWorkers(inheritance);
}

/** Without the scheduler, it is unknown for whom a callback works. A test runner's helpers are told by their place in a package. */
export function watchUnscheduled(thread: WatchedThread, isInTool: boolean): void {
  const { internals, project, scripts } = thread;
  const sites = new Sites(internals, project, { name: '', write: () => undefined }, scripts);
  const actsForUser = ({ file }: Spawned): boolean => {
    if (sites.isLoadingModule()) return false;
    return !isInTool || sites.hasUserCodeOnStack() || !isInPackage(project.pathOf(file));
  };
  watchFilesAndChildren(thread, actsForUser, { isOfProgram: () => sites.isCalledByUserCode(undefined) });
}
