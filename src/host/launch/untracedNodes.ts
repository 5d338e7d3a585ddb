// Finds the Node.js processes of a run that write no records, also those that a shell script starts. Linux only.

import { existsSync, readFileSync } from 'node:fs';
import { reportSuffix } from '../../model/contract/holders.ts';
import type { UntracedNode } from '../../model/contract/launch.ts';
import { isNodeCommand } from '../../model/contract/nodeCommand.ts';
import { maskCommand } from '../../model/texts/secrets.ts';
import { isPartOfOtherRun, isPartOfRun } from '../runFolder/writers.ts';
import { listPids, readStat } from '../system/processes.ts';
import { valueOrNull } from '../valueOrNull.ts';

/** A process that was seen only once may have ended before it could write, for example `node --version`. */
const minSightings = 2;
const maxNameLength = 1000;
/** Limits the size of the manifest. */
const maxListed = 1000;
/** The processes that VS Code's debugger starts from within a program, to find a port and to connect. */
const debuggerProcess = /js-debug.*watchdog\.js$|NODE_INSPECTOR_IPC|\.listen\(\+process\.env\.PORT\)$/;

interface Sighting extends UntracedNode {
  /** Its pid in its own namespace, which its segments have. */
  readonly ownPid: number;
  readonly count: number;
}

interface ProcessStart {
  readonly pid: number;
  /** Clock ticks since the machine has booted. Infinite if the process has ended. */
  readonly tick: number;
}

export class UntracedNodes {
  /** Whether a process of the run was in another PID namespace, for example in a container: its segments have other pids than it has here. */
  hasOtherPids = false;
  readonly #launcher: number;
  readonly #runId: string;
  /** By pid: whether a running process belongs to the run. */
  readonly #isPart = new Map<number, boolean>();
  readonly #sightings = new Map<number, Sighting>();
  #newestPid = '';

  /** `program`: pid of the program, which has just been started. Never throws. */
  constructor(launcher: number, program: number, runId: string) {
    this.#launcher = launcher;
    this.#runId = runId;
    // Older processes need no check.
    if (existsSync('/proc/self')) for (const pid of listOlderThan(program)) this.#isPart.set(pid, false);
  }

  /**
   * Looks for running processes. O(processes of the machine) if any process has started.
   * @param writers - pids of the processes with records
   * @throws the Node.js system error if `/proc` can't be read
   */
  look(writers: ReadonlySet<number>): void {
    const newestPid = readFileSync('/proc/loadavg', 'utf8').split(' ').at(-1)!;
    if (newestPid !== this.#newestPid) this.#findProcesses();
    this.#newestPid = newestPid;
    for (const [pid, isPart] of this.#isPart) if (isPart && !writers.has(pid)) this.#see(pid);
    this.#forget(writers);
  }

  /** @param writers - as in {@link look} */
  list(writers: ReadonlySet<number>): readonly UntracedNode[] {
    this.#forget(writers);
    return [...this.#sightings.values()]
      .filter(({ count }) => count >= minSightings)
      .map(({ pid, parentPid, name }) => ({ pid, parentPid, name }));
  }

  #findProcesses(): void {
    const running = new Set(listPids());
    for (const pid of this.#isPart.keys()) if (!running.has(pid)) this.#isPart.delete(pid);
    for (const { pid, count } of this.#sightings.values()) if (count < minSightings && !running.has(pid)) this.#sightings.delete(pid);
    for (const pid of running) this.#belongs(pid);
  }

  /** Whether the process descends from the launcher or, if its parent has ended, has the environment of the run. */
  #belongs(pid: number): boolean {
    const known = this.#isPart.get(pid);
    if (known !== undefined) return known;
    const parent = Number(readStat(pid)?.[1] ?? 0);
    const isPart = parent === this.#launcher || (parent > 1 && this.#belongs(parent)) || isPartOfRun(pid, this.#runId) === true;
    this.#isPart.set(pid, isPart);
    if (isPart && readOwnPid(pid) !== pid) this.hasOtherPids = true;
    return isPart;
  }

  #see(pid: number): void {
    const count = this.#sightings.get(pid)?.count ?? 0;
    if (count >= minSightings || (count === 0 && this.#sightings.size >= maxListed)) return;
    const node = describeNode(pid);
    // The tracer records the child with which another run begins.
    if (node !== null && !isPartOfOtherRun(pid, this.#runId)) this.#sightings.set(pid, { ...node, count: count + 1 });
  }

  #forget(writers: ReadonlySet<number>): void {
    for (const { pid, ownPid } of this.#sightings.values()) if (writers.has(ownPid)) this.#sightings.delete(pid);
  }
}

function listOlderThan(program: number): readonly number[] {
  const startOf = (pid: number): ProcessStart => ({ pid, tick: Number(readStat(pid)?.[19] ?? Infinity) });
  const programStart = startOf(program);
  return listPids().filter((pid) => isEarlier(startOf(pid), programStart));
}

/** Pids wrap around, so they only order the processes of one clock tick. */
export function isEarlier(one: ProcessStart, other: ProcessStart): boolean {
  return one.tick === other.tick ? one.pid < other.pid : one.tick < other.tick;
}

/** Returns null if the process does not run Node.js, belongs to a debugger, reads a heap snapshot, or has ended. */
function describeNode(pid: number): Omit<Sighting, 'count'> | null {
  const command = valueOrNull(() => readFileSync(`/proc/${pid}/cmdline`, 'utf8').split('\0').slice(0, -1)) ?? [];
  if (!isNodeCommand(command[0] ?? '') || debuggerProcess.test(command.join(' ')) || command[2]?.endsWith(reportSuffix)) return null;
  const name = maskCommand(command).join(' ').slice(0, maxNameLength);
  return { pid, parentPid: Number(readStat(pid)?.[1] ?? 0), name, ownPid: readOwnPid(pid) };
}

/** The pid of a process in its own PID namespace. Returns `pid` if the process has ended. */
function readOwnPid(pid: number): number {
  const status = valueOrNull(() => readFileSync(`/proc/${pid}/status`, 'utf8')) ?? '';
  return Number(/^NSpid:.*\t(\d+)$/m.exec(status)?.[1] ?? pid);
}
