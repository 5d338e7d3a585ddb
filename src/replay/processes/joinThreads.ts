// Links threads to the threads that created them (spawn → start) and that saw them end (exit → join).

import { countBefore } from '../../model/columns/binarySearch.ts';
import type { ChildExit, Spawn } from '../thread/threadReplay.ts';
import type { KnownProcess, KnownThread } from './processes.ts';

interface ThreadEdge {
  readonly fromThread: number;
  readonly fromEvent: number;
}

export interface ThreadJoins {
  /** By thread: the spawn event that created it; null if none was recorded. */
  readonly spawnedBy: readonly (ThreadEdge | null)[];
  /** By thread: the thread that created it; −1 if unknown. */
  readonly creator: readonly number[];
  /** The join events, with the thread that exited. */
  readonly joins: readonly { readonly thread: number; readonly event: number; readonly exited: number; readonly timeNs: number }[];
  /** Processes that were spawned but have no records. */
  readonly unmatchedSpawns: readonly { readonly spawn: Spawn; readonly thread: number; readonly timeNs: number }[];
}

/** Maximum time by which a child starts before its creator has recorded the spawn. */
const maxEarlyNs = 50e6;

interface Shell {
  readonly thread: number;
  readonly spawn: Spawn;
  /** The children that have recorded their exit, in order of time. */
  readonly exited: number[];
}

/** Threads with the same id, ordered by start. */
interface SameId {
  /** Indexes of the threads. */
  readonly threads: number[];
  /** By position: a later position, if the thread was taken. Positions without an entry are not taken. */
  readonly next: Map<number, number>;
}

/**
 * Thread indexes in the result follow the order of `processes`. If an id was reused, links a spawn to the first thread with this id that
 * started after it. O((spawns + threads) × log threads).
 */
export function joinThreads(processes: readonly KnownProcess[]): ThreadJoins {
  const threads = processes.flatMap((process) => process.threads);
  const processOf = processes.flatMap((process, index) => process.threads.map(() => index));
  const finder = new ThreadFinder(processes);
  const spawnedBy: (ThreadEdge | null)[] = threads.map(() => null);
  const unmatchedSpawns: { spawn: Spawn; thread: number; timeNs: number }[] = [];
  const keyOf = (creator: number, { kind, id }: Spawn | ChildExit): string => {
    if (kind === 'process') return processKey(id);
    // A worker never has the id 0.
    return threadKey(processOf[creator], id || -1);
  };

  threads.forEach(({ replay }, thread) => {
    for (const spawn of replay.spawns) {
      const { timeNs } = spawn;
      const child = finder.takeFirst(keyOf(thread, spawn), timeNs - maxEarlyNs, thread);
      if (child >= 0) spawnedBy[child] = { fromThread: thread, fromEvent: spawn.event };
      else if (spawn.kind === 'process') unmatchedSpawns.push({ spawn, thread, timeNs });
    }
  });
  /** Finds the creator from the ids in the thread's own header. */
  const parentOf = ({ header }: KnownThread, thread: number): number => {
    const key = header.threadId === 0 ? processKey(header.parentPid) : threadKey(processOf[thread], header.parentThreadId ?? 0);
    return finder.findLast(key, header.startNs, thread);
  };
  const creator = threads.map((thread, index) => spawnedBy[index]?.fromThread ?? parentOf(thread, index));
  const orphans = [...threads.keys()].filter((thread) => creator[thread] < 0 && threads[thread].header.threadId === 0);
  const shells = new ShellChildren(threads, orphans);
  for (const [child, { thread, spawn }] of shells.shellOf) {
    spawnedBy[child] = { fromThread: thread, fromEvent: spawn.event };
    creator[child] = thread;
  }
  const joins = threads.flatMap(({ replay }, thread) =>
    replay.childExits.flatMap((childExit) => {
      const { kind, id, event, timeNs, signal } = childExit;
      const child = finder.findLast(keyOf(thread, childExit), timeNs, thread);
      const exited = child < 0 && kind === 'process' && signal === '' ? shells.lastExited(id, timeNs) : child;
      return exited < 0 || exited === thread ? [] : [{ thread, event, exited, timeNs }];
    }),
  );
  return { spawnedBy, creator, joins, unmatchedSpawns };
}

/** Finds the processes that were started through one that has no records, such as the shell of an npm script. */
class ShellChildren {
  readonly #threads: readonly KnownThread[];
  /** In order of time. */
  readonly #byPid: ReadonlyMap<number, readonly Shell[]>;
  /** By main thread. */
  readonly shellOf: Map<number, Shell> = new Map();

  /** `orphans`: the main threads without a known parent. O((spawns + orphans) × log spawns). */
  constructor(threads: readonly KnownThread[], orphans: readonly number[]) {
    this.#threads = threads;
    const parentPids = new Set(orphans.map((child) => threads[child].header.parentPid));
    const mayBeShell = ({ kind, id }: Spawn): boolean => kind === 'process' && id > 0 && parentPids.has(id);
    const shells = threads
      .flatMap(({ replay }, thread) => replay.spawns.filter(mayBeShell).map((spawn): Shell => ({ thread, spawn, exited: [] })))
      .sort((a, b) => a.spawn.timeNs - b.spawn.timeNs);
    this.#byPid = Map.groupBy(shells, ({ spawn }) => spawn.id);
    for (const child of orphans.toSorted((a, b) => this.#endOf(a) - this.#endOf(b))) {
      const { header, replay } = threads[child];
      const shell = this.#find(header.parentPid, header.startNs);
      if (shell === undefined || shell.thread >= child) continue;
      this.shellOf.set(child, shell);
      if (replay.ended !== null) shell.exited.push(child);
    }
  }

  /** The child that exited last before its shell did; −1 if there is none. The others may have outlived the shell. */
  lastExited(pid: number, untilNs: number): number {
    const exited = this.#find(pid, untilNs)?.exited ?? [];
    return exited[countBefore(exited.length, (at) => this.#endOf(exited[at]) <= untilNs) - 1] ?? -1;
  }

  #find(pid: number, untilNs: number): Shell | undefined {
    const shells = this.#byPid.get(pid) ?? [];
    return shells[countBefore(shells.length, (at) => shells[at].spawn.timeNs <= untilNs) - 1];
  }

  #endOf(thread: number): number {
    return this.#threads[thread].replay.state.nowNs;
  }
}

/**
 * Finds threads by their ids and start times. Ids can be reused within a run. Thread indexes follow the order of the processes. All methods
 * return −1 if there is no such thread, and never `except`.
 */
class ThreadFinder {
  readonly #threads: readonly KnownThread[];
  readonly #byId = new Map<string, SameId>();

  constructor(processes: readonly KnownProcess[]) {
    this.#threads = processes.flatMap(({ threads }) => threads);
    let thread = 0;
    for (const [process, { threads }] of processes.entries()) {
      for (const { header } of threads) {
        this.#add(threadKey(process, header.threadId), thread);
        if (header.threadId === 0) this.#add(processKey(header.pid), thread);
        thread++;
      }
    }
  }

  #add(key: string, thread: number): void {
    const known = this.#byId.get(key);
    if (known === undefined) this.#byId.set(key, { threads: [thread], next: new Map() });
    else known.threads.push(thread);
  }

  /** Returns the first thread that started at `fromNs` or later, and which no earlier call has returned. Amortized O(log threads). */
  takeFirst(key: string, fromNs: number, except: number): number {
    const same = this.#byId.get(key);
    if (same === undefined) return -1;
    const { threads, next } = same;
    let at = skipTaken(
      next,
      this.#countStarted(threads, (startNs) => startNs < fromNs),
    );
    if (threads[at] === except) at = skipTaken(next, at + 1);
    if (at >= threads.length) return -1;
    next.set(at, at + 1);
    return threads[at];
  }

  /** Returns the last thread that started at `untilNs` or earlier. O(log threads). */
  findLast(key: string, untilNs: number, except: number): number {
    const threads = this.#byId.get(key)?.threads ?? [];
    const at = this.#countStarted(threads, (startNs) => startNs <= untilNs) - 1;
    return threads[threads[at] === except ? at - 1 : at] ?? -1;
  }

  #countStarted(threads: readonly number[], isEarly: (startNs: number) => boolean): number {
    return countBefore(threads.length, (at) => isEarly(this.#threads[threads[at]].header.startNs));
  }
}

/** The main threads of processes with this pid. */
function processKey(pid: number): string {
  return `${pid}`;
}

/** `process`: index of the process. */
function threadKey(process: number, threadId: number): string {
  return `${process} ${threadId}`;
}

/** Returns the first position from `at` on that is not taken, and shortens the way to it for later calls. */
function skipTaken(next: Map<number, number>, at: number): number {
  let free = at;
  for (let to = next.get(free); to !== undefined; to = next.get(free)) free = to;
  for (let passed = at; passed < free;) {
    const to = next.get(passed)!;
    next.set(passed, free);
    passed = to;
  }
  return free;
}
