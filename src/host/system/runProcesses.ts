// Finds and ends all processes of a run, including detached ones.

import { statSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import type { ProcessIdentity } from '../../model/contract/launch.ts';
import { type ListedSegment, listSegments } from '../runFolder/runFolder.ts';
import { isAlive, isPartOfRun, isRunning } from '../runFolder/writers.ts';
import { valueOrNull } from '../valueOrNull.ts';
import { GracePeriod, graceMs } from './gracePeriod.ts';
import { descendantsOf, listProcesses, type RunningProcess, signalProcess } from './processes.ts';
import { terminateTree } from './processTree.ts';

const pollMs = 50;

/** Identifies the processes of one run. */
export interface RunProcesses {
  /** The id of the run in its manifest. */
  readonly id: string;
  /** The folder of the run, which may have been deleted. */
  readonly folder: string;
  /** The process that started the program. It is not part of the run. */
  readonly launcher: number;
  /** Its pid; null if it has ended. */
  program(): number | null;
}

/**
 * Finds the running processes of a run by their parents and, on Linux, by the environment variable that every child inherits. On other
 * systems, a process whose parent has ended is found only if it is traced.
 */
function findRunProcesses({ id, folder, launcher, program }: RunProcesses): readonly RunningProcess[] {
  const processes = listProcesses();
  // The launcher can have children that are no part of this run.
  const root = program();
  const known = new Set(root === null ? [] : [...processes.filter(({ pid }) => pid === root), ...descendantsOf(root, processes)]);
  if (process.platform !== 'linux') for (const writer of findWriters(folder, processes)) known.add(writer);
  return processes.filter(
    (each) => each.pid !== launcher && each.pid !== process.pid && (known.has(each) || isPartOfRun(each.pid, id)) && isRunning(each.pid),
  );
}

/** The processes that have a segment in `folder`. A process that started after its segment was created has only reused the pid. */
export function findWriters(folder: string, processes: readonly RunningProcess[]): readonly RunningProcess[] {
  const createdMs = new Map(
    listSegmentsIfAny(folder).map(({ pid, path }) => [pid, statSync(path, { throwIfNoEntry: false })?.birthtimeMs]),
  );
  // Start times are in whole seconds.
  return processes.filter(({ pid, startTime }) => Date.parse(`${startTime} UTC`) <= (createdMs.get(pid) ?? Number.NEGATIVE_INFINITY));
}

function listSegmentsIfAny(folder: string): readonly ListedSegment[] {
  // The folder was packed and deleted.
  return valueOrNull(() => listSegments(folder)) ?? [];
}

/**
 * Ends all processes of the run. Resolves when none is left, or when the remaining ones can't be ended. On Windows, `taskkill` ends the
 * process tree of the program; processes whose parent has ended keep running.
 */
export async function endRun(run: RunProcesses, signal?: NodeJS.Signals): Promise<void> {
  if (process.platform !== 'win32') return endProcesses(run.folder, () => findRunProcesses(run), signal);
  const program = run.program();
  if (program !== null) await terminateTree(program);
}

/** Like {@link endRun}, for a program that the launcher has not started. */
export async function endAdoptedRun(id: string, folder: string, program: ProcessIdentity): Promise<void> {
  if (!isAlive(program)) return;
  const descendants = endRun({ id, folder, launcher: program.pid, program: () => program.pid });
  if (process.platform !== 'win32') await endProcesses(folder, () => [program].filter(isAlive));
  await descendants;
}

/**
 * Ends all processes that `find` returns: sends `signal` first, and SIGKILL after the grace period. Calls `find` repeatedly, because a
 * process may start others while it ends. Resolves when none is left, or when SIGKILL has had no effect for as long again.
 */
export async function endProcesses(
  folder: string,
  find: () => readonly ProcessIdentity[],
  signal: NodeJS.Signals = 'SIGTERM',
): Promise<void> {
  const signaled = new Set<number>();
  const grace = new GracePeriod(folder);
  let giveUpMs = Number.POSITIVE_INFINITY;
  for (let processes = find(); processes.length > 0 && performance.now() < giveUpMs; processes = find()) {
    const state = grace.read();
    if (state === 'over') giveUpMs = Math.min(giveUpMs, performance.now() + graceMs);
    // A process that starts during a snapshot can be its reader.
    for (const each of state === 'paused' && signaled.size > 0 ? [] : processes) {
      if (state === 'over') signalProcess(each, 'SIGKILL');
      else if (!signaled.has(each.pid)) signalProcess(each, signal);
      signaled.add(each.pid);
    }
    await sleep(pollMs);
  }
}
