// How a program has ended, in the terms of a trace, and how this process ends in the same way.

import { constants } from 'node:os';
import { interruptedExitCode } from '../../model/contract/launch.ts';

export interface Ending {
  readonly code: number | null;
  readonly signal: NodeJS.Signals | null;
}

export interface Circumstances {
  /** This process has ended the program. */
  readonly wasStopped: boolean;
  /** There was Ctrl+C, which the exit code does not show: `cmd.exe` has a code of its own, or this process has ended the program for it. */
  readonly wasInterrupted: boolean;
}

/** A process on Windows only has an exit code. A trace has the signal that would have ended it elsewhere, as Node.js reports for `kill`. */
export function recordedEnding(
  ended: Ending,
  { wasStopped, wasInterrupted }: Circumstances,
  platform: NodeJS.Platform = process.platform,
): Ending {
  if (platform !== 'win32' || ended.code === 0) return ended;
  if (ended.code === interruptedExitCode || wasInterrupted) return { code: null, signal: 'SIGINT' };
  return wasStopped ? { code: null, signal: 'SIGTERM' } : ended;
}

/** The exit code of a process that can't end by the signal: 128 + its number, as in shells, or on Windows what the system reports. */
export function exitCodeOf({ code, signal }: Ending, platform: NodeJS.Platform = process.platform): number {
  if (signal === null) return code ?? 1;
  if (platform === 'win32') return signal === 'SIGINT' ? interruptedExitCode | 0 : 1;
  return 128 + (constants.signals[signal] ?? 0);
}

/** Ends this process like the program. */
export function exitLike(ended: Ending): void {
  process.exitCode = exitCodeOf(ended);
  if (ended.signal === null || process.platform === 'win32') return;
  process.removeAllListeners(ended.signal);
  process.kill(process.pid, ended.signal);
}
