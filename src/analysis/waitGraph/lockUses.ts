// Reconstructs from observations who requested, held and released each lock.

import { countBefore } from '../../model/columns/binarySearch.ts';
import { entryOf } from '../../model/entryOf.ts';
import type { TaskIndex, ThreadIndex } from '../../model/trace/indexes.ts';
import { waitsOf } from '../../model/trace/taskHistory.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { findAncestor } from '../ancestors.ts';
import { threadHas } from '../coverage.ts';
import { byThread, observationsOf } from '../observations.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { anyRunReachesEnd, reachesEnd } from '../traceEnd.ts';
import type { LockObservation } from './lock.ts';
import { type Lock, type LockUse, never } from './lock.ts';
import { webLocksOf } from './webLockUses.ts';

/** Empty for an earlier part of a run. Ignores threads in which a release may be missing. O(observations). */
export const locksOf: (trace: Trace) => readonly Lock[] = oncePerTrace((trace) => {
  if (!anyRunReachesEnd(trace)) return [];
  const direct = observationsOf(trace, 'lockRequested', 'lockGranted', 'lockGrantedToCallback', 'lockReleased', 'poolUsed');
  const jobs = observationsOf(trace, 'jobQueued', 'jobStarted', 'jobReturned');
  if (direct.length + jobs.length === 0) return webLocksOf(trace);

  const incomplete = incompleteThreads(trace);
  const [directOf, jobsOf] = [byThread(trace, direct), byThread(trace, jobs)];
  const local = trace.threads.flatMap((_, thread) => {
    if (incomplete.has(thread) || !reachesEnd(trace, thread)) return [];
    const acquired = replayAcquisitions(trace, thread, directOf.get(thread) ?? []);
    const withJobs = new Set(replayJobs(trace, thread, jobsOf.get(thread) ?? [], acquired));
    const locks = [...acquired.values()];
    for (const lock of locks) withJobs.delete(lock);
    return locks.concat([...withJobs]);
  });
  return local.concat(webLocksOf(trace));
});

/** Those in which uses of locks may be missing. */
export function incompleteThreads(trace: Trace): ReadonlySet<ThreadIndex> {
  const { tasks, threads } = trace;
  const found = new Set(observationsOf(trace, 'lockLimitReached').map((row) => tasks.thread[row.task]));
  for (const thread of threads.keys()) if (!threadHas(trace, thread, 'no gaps')) found.add(thread);
  return found;
}

/** By id. */
function replayAcquisitions(trace: Trace, thread: ThreadIndex, rows: readonly LockObservation[]): ReadonlyMap<number, Lock> {
  const locks = new Map<number, Lock>();
  const requests = new Map<TaskIndex, LockUse>();
  const held = new Map<number, LockUse[]>();
  for (const row of rows) {
    const { kind, task } = row;
    const request = requests.get(task);
    if (kind === 'lockReleased') release(trace, row, held);
    else if (kind === 'lockRequested' || kind === 'poolUsed') {
      const lock = entryOf(locks, row.lock, () => ({ thread, uses: [] }));
      requests.set(task, addUse(row, lock, kind === 'poolUsed' ? 'internal' : 'direct'));
    } else if (request !== undefined && requests.delete(task)) {
      request.kind = kind === 'lockGranted' ? 'direct' : 'callback';
      request.holder = task;
      request.grantedNs = row.timeNs;
      entryOf(held, task * trace.sources.count + request.source, () => []).push(request);
    }
  }
  locks.delete(0);
  return locks;
}

/** Ends the hold of the running task or, in a callback, of the task that started it. */
function release(trace: Trace, row: LockObservation, held: Map<number, LockUse[]>): void {
  const holdsOf = (task: TaskIndex): LockUse[] => held.get(task * trace.sources.count + row.source) ?? [];
  const isHolder = (task: TaskIndex): boolean => holdsOf(task).length > 0 && (task === row.task || holdsOf(task)[0].kind !== 'direct');
  const holder = findAncestor(trace, row.task, isHolder);
  if (holder < 0) return;
  const ended = holdsOf(holder).splice(trace.sources.facts[row.source].releasesAll ? 0 : -1);
  for (const hold of ended) hold.releasedNs = row.timeNs;
}

/** The jobs of one call site start in the order in which they were queued. */
function replayJobs(
  trace: Trace,
  thread: ThreadIndex,
  rows: readonly LockObservation[],
  acquired: ReadonlyMap<number, Lock>,
): readonly Lock[] {
  const isQueued = (row: LockObservation): boolean => row.kind === 'jobQueued';
  const namedStarts = pairNamedJobs(trace, rows);
  const byLock = Map.groupBy(rows, (row) => row.lock);
  byLock.delete(0);
  return Array.from(byLock, ([id, own]) => {
    const known = acquired.get(id);
    // A lock that calls `this.acquire()` for each job would count that job twice.
    const isSame = known?.uses.every((use) => !trace.sources.facts[use.source].isOwnMethod);
    const lock: Lock = isSame ? known! : { thread, uses: [] };
    const starts = Map.groupBy(own.filter((row) => !isQueued(row)).reverse(), (row) => row.source);
    for (const row of own.filter(isQueued)) {
      const use = addUse(row, lock, 'job');
      const start = namedStarts.get(row) ?? starts.get(use.source)?.pop();
      if (start !== undefined) startJob(trace, start, use);
    }
    lock.uses.sort((a, b) => a.requestedNs - b.requestedNs);
    return lock;
  });
}

/** By request: the start of a job that is passed by its name. A call of that function which no request waits for is a direct one. */
function pairNamedJobs(trace: Trace, rows: readonly LockObservation[]): ReadonlyMap<LockObservation, LockObservation> {
  const { sources, tasks } = trace;
  const starts = new Map<LockObservation, LockObservation>();
  const named = rows.filter(({ source }) => sources.facts[source].callback !== undefined);
  for (const own of Map.groupBy(named, ({ source }) => `${sources.file[source]} ${sources.facts[source].callback}`).values()) {
    const waiting: LockObservation[] = [];
    let served = 0;
    /** A request is recorded when its call returns, so a job that starts at once comes before it. */
    const early = new Map<TaskIndex, LockObservation>();
    for (const row of own) {
      if (row.kind !== 'jobQueued') {
        if (served < waiting.length) starts.set(waiting[served++], row);
        else early.set(tasks.parent[row.task], row);
        continue;
      }
      const start = early.get(row.task);
      early.delete(row.task);
      if (start !== undefined && !hasWaitedBetween(trace, row.task, start.timeNs, row.timeNs)) starts.set(row, start);
      else waiting.push(row);
    }
  }
  return starts;
}

function hasWaitedBetween(trace: Trace, task: TaskIndex, fromNs: number, toNs: number): boolean {
  const own = waitsOf(trace, task);
  const endedBy = (atNs: number): number => countBefore(own.length, (at) => trace.waits.endNs.at(own[at]) <= atNs);
  return endedBy(fromNs) < endedBy(toNs);
}

function startJob({ tasks }: Trace, row: LockObservation, use: LockUse): void {
  use.grantedNs = row.timeNs;
  use.result = row.promise;
  if (row.kind === 'jobStarted') use.holder = row.task;
  use.releasedNs = use.holder < 0 ? use.grantedNs : tasks.settledNs.at(use.holder) || never;
}

export function addUse(row: Omit<LockObservation, 'kind' | 'lock'>, lock: Lock, kind: LockUse['kind']): LockUse {
  const use = {
    kind,
    lock,
    source: row.source,
    requester: row.task,
    holder: -1,
    promise: row.promise,
    result: 0,
    requestedNs: row.timeNs,
    grantedNs: never,
    releasedNs: never,
  };
  // Many locks have one use, and a list that has grown has room for 17.
  if (lock.uses.length === 0) lock.uses = [use];
  else lock.uses.push(use);
  return use;
}
