// Installs the recording of synchronization: shared memory, `Atomics`, aborts, and files that are read, written and watched.

import { workerThreads } from '../../base/nodeModules.ts';
import { guarded, type RegisterPatch } from '../../base/patchMethod.ts';
import type { Recorder } from '../../recording/recorder.ts';
import type { AsyncResources } from '../../tasks/asyncResources.ts';
import type { Promises } from '../../tasks/promises.ts';
import { installAborts } from './installAborts.ts';
import { installAtomics } from './installAtomics.ts';
import { installFileMarks, installFileWatchMarks } from './installFileMarks.ts';
import { SharedBuffers } from './sharedBuffers.ts';

export interface SynchronizationDependencies {
  readonly recorder: Recorder;
  readonly resources: AsyncResources;
  readonly promises: Promises;
  /** The flag that all threads share: see {@link SharedBuffers}. */
  readonly flag: SharedArrayBuffer | undefined;
  readonly registerPatch: RegisterPatch;
  /** Folders in which the tracer itself reads and writes. */
  readonly ownFolders: readonly string[];
  readonly runFolder: string;
  /** The line of the user's code that is running; 0 if unknown. */
  currentSite(): number;
}

/** To be called before any code of the program runs. @returns the shared buffers, to be passed to `installMessages` */
export function installSynchronization(dependencies: SynchronizationDependencies): SharedBuffers {
  const { recorder, resources, promises, flag, registerPatch, ownFolders, runFolder } = dependencies;
  const { isMainThread, threadId } = workerThreads;
  const buffers = new SharedBuffers(recorder, threadId, flag);
  const idOf = (promise: unknown): number => promises.idOf(promise);
  guarded(() => {
    buffers.watch(registerPatch);
    installAtomics({ recorder, buffers, registerPatch, idOf, isWorker: !isMainThread });
  });
  guarded(() => installFileWatchMarks(recorder, resources, runFolder, registerPatch));
  guarded(() => installFileMarks(recorder, resources, ownFolders, registerPatch, dependencies.currentSite));
  guarded(() => installAborts(recorder, resources, registerPatch));
  if (!isMainThread) buffers.started(workerThreads);
  return buffers;
}
