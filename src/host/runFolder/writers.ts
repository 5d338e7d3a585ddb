// Finds the traced processes of a run that are still running, and waits for them after the program has ended.

import { existsSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { launchVariable, type ProcessIdentity } from '../../model/contract/launch.ts';
import { findProcess, readEnvironment, readStat } from '../system/processes.ts';
import { readManifest } from '../traces/readRecordedRun.ts';
import { valueOrNull } from '../valueOrNull.ts';
import { listSegments } from './runFolder.ts';

/** Enough for children that exit because their parent did. Later ones, such as daemons, keep running. */
const timeoutMs = 500;
const pollMs = 10;

/** Waits up to half a second until all traced processes have ended. Returns the pids of those that are still running. */
export async function awaitWriters(folder: string): Promise<readonly number[]> {
  let writing = liveWriters(folder);
  for (let waitedMs = 0; writing.length > 0 && waitedMs < timeoutMs; waitedMs += pollMs) {
    await sleep(pollMs);
    writing = liveWriters(folder);
  }
  return writing;
}

/** Pids of the running processes that have a segment in `folder`. Empty if the folder was deleted. */
export function liveWriters(folder: string): readonly number[] {
  if (!existsSync(folder)) return [];
  const pids = new Set(listSegments(folder).map((segment) => segment.pid));
  // Pid 0 is the segment of the sampler.
  pids.delete(0);
  const running = [...pids].filter(isRunning);
  // Null also if the manifest is damaged, or the folder was just deleted.
  const manifest = running.length === 0 ? null : valueOrNull(() => readManifest(folder));
  if (manifest === null) return running;
  const { adopted, runId } = manifest;
  return running.filter((pid) => (pid === adopted?.pid ? isAlive(adopted) : isPartOfRun(pid, runId) !== false));
}

/** Whether this process is running, and not another one with its pid. */
export function isAlive({ pid, startTime }: ProcessIdentity): boolean {
  return isRunning(pid) && findProcess(pid)?.startTime === startTime;
}

/**
 * Whether a process belongs to the run, or only has the pid of one that did. Every process inherits the launch contract in its
 * environment. Returns null if that can't be read: on other systems than Linux, and for processes of other users.
 */
export function isPartOfRun(pid: number, runId: string): boolean | null {
  return (
    readEnvironment(pid)?.some((variable) => variable.startsWith(`${launchVariable}=`) && variable.includes(JSON.stringify(runId))) ?? null
  );
}

/** Whether the environment of a process names another run. False if it can't be read. */
export function isPartOfOtherRun(pid: number, runId: string): boolean {
  const launch = readEnvironment(pid)?.find((variable) => variable.startsWith(`${launchVariable}=`));
  return launch !== undefined && !launch.includes(JSON.stringify(runId));
}

export function isRunning(pid: number): boolean {
  try {
    process.kill(pid, 0);
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === 'EPERM';
  }
  // A zombie has ended, but its parent has not read its exit status. Containers without an init process keep such orphans.
  return process.platform !== 'linux' || readStat(pid)?.[0] !== 'Z';
}
