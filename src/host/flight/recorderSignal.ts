// What the signal of the flight recorder does, in the process that gets it: a launcher, or the program under `register`.
// It is SIGURG, because SIGUSR1 opens the inspector, SIGUSR2 ends a process without a handler and restarts nodemon, and terminals send
// SIGWINCH. The program handles it only if `signal` is a trigger, because it could count the listener.

import type { RecordingLimits } from '../../model/contract/launch.ts';
import { defaultLookNs } from '../../model/contract/levels.ts';
import { lookCloser } from '../runFolder/lookCloser.ts';
import { valueOrNull } from '../valueOrNull.ts';
import { reportTrigger } from './triggerFiles.ts';

/** Starts a closer look, and reports the trigger if it is enabled. Never throws. */
export function handleRecorderSignal(folder: string, limits: RecordingLimits, atNs: number): void {
  valueOrNull(() => lookCloser(folder, defaultLookNs));
  if (limits.saveOn?.signal !== undefined) reportTrigger(folder, { kind: 'signal', atNs, durationNs: 0, detail: '' });
}
