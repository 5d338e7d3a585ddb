// Creates the parts of the tracer that exist only under a debugger.

import { performance } from 'node:perf_hooks';
import { isMainThread, threadId } from 'node:worker_threads';
import type { DebugQueries } from '../../model/contract/debugging.ts';
import type { LaunchContract } from '../../model/contract/launch.ts';
import type { StallDetector } from '../eventLoop/stallDetector.ts';
import type { Loading } from '../loading/installLoading.ts';
import type { Probes } from '../probes/probes.ts';
import type { Recorder } from '../recorder.ts';
import { DebuggedTasks } from './debuggedTasks.ts';
import { createDebugProbes } from './debugProbes.ts';
import { watchMessages } from './lastMessage.ts';
import { Pauses } from './pauses.ts';

interface Dependencies {
  readonly contract: LaunchContract;
  readonly recorder: Recorder;
  readonly stallDetector: StallDetector;
  readonly probes: Probes;
  readonly loading: Loading | undefined;
}

interface Debugging extends Pick<DebuggedTasks, 'extendHooks'> {
  readonly probes: Probes;
  /** To be called after the async hooks are installed. */
  installPauses(): void;
}

export function createDebugging({ contract, recorder, stallDetector, probes, loading }: Dependencies): Debugging {
  const { pid } = process;
  const tasks = new DebuggedTasks(probes, recorder);
  const pauses = new Pauses(recorder, stallDetector);
  const debug: DebugQueries = {
    position: (frameTask) => ({
      runId: contract.runId,
      pid,
      threadId,
      taskId: frameTask || tasks.current,
      timeNs: pauses.startNs ?? recorder.clock.time,
    }),
    columnEdits: (file) => loading?.columnEditsOf(file) ?? null,
    isInTask: (taskPid, taskThread, taskId) => taskPid === pid && taskThread === threadId && taskId === tasks.current,
    isAnotherCallWaiting: () => tasks.isAnotherCallWaiting(),
    hasReceived: watchMessages(recorder.begin()),
  };
  return {
    probes: Object.freeze({ ...probes, d: createDebugProbes(probes, tasks), debug }),
    extendHooks: (hooks) => tasks.extendHooks(hooks),
    installPauses: () => pauses.install(contract.preload),
  };
}

/** Loads `node:inspector` only if an option or an earlier preload may have opened it. Workers get the answer from their creator. */
export function isInspectorOpenAtStart(): boolean {
  if (!isMainThread || performance.nodeTiming.loopStart >= 0) return false;
  const { moduleLoadList = [] } = process as { readonly moduleLoadList?: readonly string[] };
  const mayBeOpen =
    `${process.execArgv} ${process.env.NODE_OPTIONS}`.includes('--inspect') || moduleLoadList.includes('NativeModule inspector');
  return mayBeOpen && process.features.inspector && process.getBuiltinModule('node:inspector').url() !== undefined;
}
