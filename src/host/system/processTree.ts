// Finds the child processes of a process, and ends processes.

import type { ProcessIdentity } from '../../model/contract/launch.ts';
import { listProcesses, type RunningProcess, signalProcess } from './processes.ts';

const graceMs = 2000;
const pollMs = 50;

/** All current descendants, parents before children. Always empty on Windows, where `taskkill` ends process trees. */
export function descendantsOf(pid: number, processes: readonly RunningProcess[] = listProcesses()): readonly RunningProcess[] {
  const children = Map.groupBy(processes, ({ parentPid }) => parentPid);
  const found: RunningProcess[] = [];
  for (const queue = [pid]; queue.length > 0; ) {
    const parent = queue.shift()!;
    const below = children.get(parent) ?? [];
    // If a pid was reused while the processes were listed, they can form a cycle.
    children.delete(parent);
    found.push(...below);
    queue.push(...below.map((child) => child.pid));
  }
  return found;
}

/**
 * Ends all processes that `find` returns: sends SIGTERM first, and SIGKILL after two seconds. Calls `find` repeatedly, because a
 * process may start others while it ends. Resolves when none is left, or after two more seconds.
 */
export async function endProcesses(find: () => readonly ProcessIdentity[]): Promise<void> {
  const signaled = new Set<number>();
  const killAtMs = performance.now() + graceMs;
  for (let processes = find(); processes.length > 0; processes = find()) {
    const isLate = performance.now() > killAtMs;
    for (const process of processes) {
      if (isLate) signalProcess(process, 'SIGKILL');
      else if (!signaled.has(process.pid)) signalProcess(process, 'SIGTERM');
      signaled.add(process.pid);
    }
    if (performance.now() > killAtMs + graceMs) return;
    await new Promise((resume) => setTimeout(resume, pollMs));
  }
}
