// The parts of the tracer for a process that was already running: instruments loaded code, notes what is missing, and detaches.

import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { clearInterval, setInterval } from 'node:timers';
import { detachFileName, type LaunchContract } from '../../model/contract/launch.ts';
import type { Loading } from '../loading/installLoading.ts';
import { guarded } from '../patching/patchMethod.ts';
import type { Recorder } from '../recorder.ts';
import type { RecordedResources } from '../tasks/asyncResources.ts';
import { editLoadedFunctions } from './liveEdit.ts';

// Captured at startup, because the program may replace it.
const exists = existsSync;
/** A rare duration, like that of the flush timer. */
const checkIntervalMs = 97;
const maxNames = 10;

/** Does nothing unless the run was started by attaching. */
export function installAttached(contract: LaunchContract, recorder: Recorder, resources: RecordedResources, loading?: Loading): void {
  const { attached, folder, preload } = contract;
  if (attached === undefined) return;
  const isDetached = (): boolean => exists(join(folder, detachFileName)) || !exists(folder) || !exists(`/proc/${attached.launcher}`);
  detachWhen(isDetached, recorder, resources);
  if (attached.program !== process.pid) return;
  recorder.note(
    'The tracer was attached to a running process. Its workers are missing, and so are earlier calls, connections and child processes.',
  );
  if (!attached.usesLiveEdit || loading === undefined)
    return recorder.note('Functions that were loaded before attaching are only recorded with --live-edit.');
  const missing = recorder.withoutRecording(() => editLoadedFunctions(loading, dirname(preload)));
  if (missing.length === 0) return;
  const more = missing.length > maxNames ? ` and ${missing.length - maxNames} more` : '';
  recorder.note(`Not recorded, because V8 could not replace the loaded code: ${missing.slice(0, maxNames).join(', ')}${more}.`);
}

/** Polls, so that the inspector can stay closed, and recording also ends if the launcher is killed. */
function detachWhen(isDetached: () => boolean, recorder: Recorder, resources: RecordedResources): void {
  const check = (): void => {
    if (!isDetached()) return;
    clearInterval(timer);
    recorder.end(0);
    resources.disable();
    // Keeps the tracer out of new processes and workers.
    recorder.suppressRecording();
  };
  const timer = recorder.withoutRecording(() => setInterval(() => guarded(check), checkIntervalMs).unref());
}
