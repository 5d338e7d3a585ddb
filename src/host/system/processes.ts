// The processes of this machine, each identified by its pid and its start time, because the system reuses pids.

import { spawnSync } from 'node:child_process';
import { readdirSync, readFileSync, readlinkSync } from 'node:fs';
import type { ProcessIdentity } from '../../model/contract/launch.ts';
import { valueOrNull } from '../valueOrNull.ts';

export interface RunningProcess extends ProcessIdentity {
  readonly parentPid: number;
}

export const hasProcessGroups: boolean = process.platform !== 'win32';

/** On Windows, these are events of the console, which all of its processes get. Sending one of them would kill a process. */
export const consoleSignals: readonly NodeJS.Signals[] = process.platform === 'win32' ? ['SIGINT', 'SIGBREAK', 'SIGHUP'] : [];

/** Reads `/proc` on Linux, because a container may have no `ps`. Always empty on Windows. */
export function listProcesses(): readonly RunningProcess[] {
  if (process.platform !== 'linux') return readPs(['-A']);
  return listPids().flatMap((pid) => readProcess(pid) ?? []);
}

/** Linux only. */
export function listPids(): readonly number[] {
  return readdirSync('/proc').map(Number).filter(Number.isInteger);
}

/** The `name=value` pairs with which a process was started. Null if it has ended or belongs to another user, and without `/proc`. */
export function readEnvironment(pid: number): readonly string[] | null {
  return valueOrNull(() => readFileSync(`/proc/${pid}/environ`, 'utf8').split('\0'));
}

/** Paths, and names such as `socket:[inode]`. Empty if the process has ended or belongs to another user, and without `/proc`. */
export function listOpenFiles(pid: number): readonly string[] {
  const descriptors = valueOrNull(() => readdirSync(`/proc/${pid}/fd`)) ?? [];
  return descriptors.flatMap((name) => valueOrNull(() => readlinkSync(`/proc/${pid}/fd/${name}`)) ?? []);
}

/** Returns null if there is no process with this pid. On Windows, the start time is always empty. */
export function findProcess(pid: number): RunningProcess | null {
  if (process.platform === 'win32') return { pid, parentPid: 0, startTime: '' };
  return (process.platform === 'linux' ? readProcess(pid) : readPs(['-p', String(pid)])[0]) ?? null;
}

/** The start time is empty if the process has ended. */
export function identifyProcess(pid: number): ProcessIdentity {
  return { pid, startTime: findProcess(pid)?.startTime ?? '' };
}

/** Sends the signal, unless the process has ended. Another process that has reused its pid gets no signal. */
export function signalProcess({ pid, startTime }: ProcessIdentity, signal: NodeJS.Signals): void {
  if (findProcess(pid)?.startTime !== startTime) return;
  try {
    process.kill(pid, signal);
  } catch {
    // The process has ended or belongs to another user.
  }
}

function readProcess(pid: number): RunningProcess | null {
  const stat = readStat(pid);
  return stat === null ? null : { pid, parentPid: Number(stat[1]), startTime: stat[19]! };
}

/**
 * The fields of `/proc/<pid>/stat` from the third one, the state, on. The second one is the name, which may contain any character.
 * Returns null if the process has ended or there is no `/proc`.
 */
export function readStat(pid: number | 'self'): readonly string[] | null {
  const read = (folder: string): string | null => valueOrNull(() => readFileSync(`/proc/${folder}/stat`, 'latin1'));
  // qemu makes up a process's own file, with another start time than others see. That of its main thread is the real one.
  const stat = (pid === 'self' || pid === process.pid ? read(`self/task/${process.pid}`) : null) ?? read(String(pid));
  return stat === null ? null : stat.slice(stat.lastIndexOf(')') + 2).split(' ');
}

function readPs(selection: readonly string[]): readonly RunningProcess[] {
  if (process.platform === 'win32') return [];
  // The start time is a local date, whose format depends on the language.
  const env = { ...process.env, LC_ALL: 'C', TZ: 'UTC' };
  const ps = spawnSync('/bin/ps', [...selection, '-o', 'pid=,ppid=,lstart='], { encoding: 'utf8', env });
  return (ps.stdout ?? '').split('\n').flatMap((line) => {
    const [, pid, parentPid, startTime] = /^\s*(\d+)\s+(\d+)\s+(.*\S)/.exec(line) ?? [];
    // The list includes `ps` itself, which has ended.
    return startTime === undefined || Number(pid) === ps.pid ? [] : [{ pid: Number(pid), parentPid: Number(parentPid), startTime }];
  });
}

/** All current descendants, parents before children. Always empty on Windows, where `taskkill` ends process trees. */
export function descendantsOf(pid: number, processes: readonly RunningProcess[] = listProcesses()): readonly RunningProcess[] {
  const children = Map.groupBy(processes, ({ parentPid }) => parentPid);
  const found: RunningProcess[] = [];
  for (const queue = [pid]; queue.length > 0;) {
    const parent = queue.shift()!;
    const below = children.get(parent) ?? [];
    // If a pid was reused while the processes were listed, they can form a cycle.
    children.delete(parent);
    found.push(...below);
    queue.push(...below.map((child) => child.pid));
  }
  return found;
}
