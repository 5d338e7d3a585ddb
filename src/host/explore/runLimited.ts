// Runs a command with a time limit, and ends all its processes afterwards.

import { execFile, spawn } from 'node:child_process';
import type { ScheduledRun } from '../../model/schedule/schedule.ts';
import { describeSystemError, HostError } from '../errors.ts';
import { captureOutput } from '../launch/captureOutput.ts';
import type { CommandLine } from '../launch/runTraced.ts';
import { descendantsOf, identifyProcess, listPids, readEnvironment, signalProcess } from '../system/processes.ts';

export interface LimitedCommand {
  readonly line: CommandLine;
  readonly cwd: string;
  /** Null for no limit. */
  readonly limitMs: number | null;
  readonly signal: AbortSignal;
  readonly onOutput: (text: string) => void;
}

/** Resolves with how it ended. @throws HostError COMMAND_NOT_FOUND; the reason of `signal` */
export async function runLimited({
  line: [file, args, env],
  cwd,
  limitMs,
  signal,
  onOutput,
}: LimitedCommand): Promise<ScheduledRun['ended']> {
  signal.throwIfAborted();
  // In a process group of its own, which also contains the processes whose parent has ended.
  const child = spawn(file, args, {
    cwd,
    env,
    stdio: ['ignore', 'pipe', 'pipe'],
    detached: process.platform !== 'win32',
    windowsHide: true,
  });
  let isTimedOut = false;
  const stop = (): void => killTree(child.pid);
  const onLimit = (): void => {
    isTimedOut = true;
    stop();
  };
  const timer = limitMs === null ? undefined : setTimeout(onLimit, limitMs);
  signal.addEventListener('abort', stop);
  const output = captureOutput(child, onOutput);
  try {
    const ended = await new Promise<ScheduledRun['ended']>((resolve, reject) => {
      child.once('exit', (code, killedBy) => resolve(isTimedOut ? 'timeLimit' : (code ?? killedBy!)));
      child.once('error', (error) =>
        reject(new HostError('COMMAND_NOT_FOUND', `${file}: cannot be started: ${describeSystemError(error)}`)),
      );
    });
    killGroup(child.pid!);
    await output;
    signal.throwIfAborted();
    return ended;
  } finally {
    clearTimeout(timer);
    signal.removeEventListener('abort', stop);
  }
}

/** Ends the processes that have left the group of a run, but inherited this `name=value` from it. Only Linux shows that. */
export function killLeftovers(variable: string): void {
  if (process.platform !== 'linux') return;
  for (const pid of listPids()) {
    if (readEnvironment(pid)?.includes(variable)) signalProcess(identifyProcess(pid), 'SIGKILL');
  }
}

function killTree(pid: number | undefined): void {
  if (pid === undefined) return;
  if (process.platform === 'win32') execFile('taskkill', ['/T', '/F', '/PID', String(pid)], () => {});
  for (const descendant of descendantsOf(pid)) signalProcess(descendant, 'SIGKILL');
  killGroup(pid);
}

function killGroup(pid: number): void {
  try {
    process.kill(-pid, 'SIGKILL');
  } catch {
    // The group is empty, or this is Windows.
  }
}
