// Links threads to the threads that created them (spawn → start) and that saw them end (exit → join).

import type { ChildExit, Spawn } from '../thread/threadReplay.ts';
import type { KnownProcess, KnownThread } from './processes.ts';
import { ShellChildren } from './shellChildren.ts';
import { processKey, ThreadFinder, threadKey } from './threadFinder.ts';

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
