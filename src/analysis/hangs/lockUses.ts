// Reconstructs from observations who requested, held and released each lock.

import type { ObservationIndex, TaskIndex, ThreadIndex } from '../../model/trace/indexes.ts';
import { observationKinds } from '../../model/kinds/observationKinds.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { observationsOf } from '../observations.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { reachesEnd } from '../traceEnd.ts';
import { entryOf } from './entryOf.ts';
import { type Lock, type LockUse, never } from './lock.ts';

/** Maximum number of tasks between one that acquires a lock and the callback that releases it. */
const maxCallbackDepth = 8;

/** Empty for an earlier part of a run. Ignores threads in which a release may be missing. O(observations). */
export const locksOf: (trace: Trace) => readonly Lock[] = oncePerTrace((trace) => {
  const { observations, tasks } = trace;
  if (!reachesEnd(trace.header)) return [];
  const direct = observationsOf(trace, 'lockRequested', 'lockGranted', 'lockGrantedToCallback', 'lockReleased', 'poolUsed');
  const jobs = observationsOf(trace, 'jobQueued', 'jobStarted', 'jobReturned');
  if (direct.length + jobs.length === 0) return [];
  const threadOf = (row: ObservationIndex): ThreadIndex => tasks.thread[observations.task[row]];
  const incomplete = incompleteThreads(trace);
  const [directOf, jobsOf] = [Map.groupBy(direct, threadOf), Map.groupBy(jobs, threadOf)];
  return trace.threads.flatMap((_, thread) => {
    if (incomplete.has(thread)) return [];
    const acquired = replayAcquisitions(trace, thread, directOf.get(thread) ?? []);
    return [...new Set([...acquired.values(), ...replayJobs(trace, thread, jobsOf.get(thread) ?? [], acquired)])];
  });
});

/** Those in which uses of locks may be missing. */
export function incompleteThreads(trace: Trace): ReadonlySet<ThreadIndex> {
  const { observations, tasks, threads } = trace;
  const found = new Set(observationsOf(trace, 'lockLimitReached').map((row) => tasks.thread[observations.task[row]]));
  for (const [thread, { gaps }] of threads.entries()) if (gaps.length > 0) found.add(thread);
  return found;
}

/** By id. */
function replayAcquisitions(trace: Trace, thread: ThreadIndex, rows: readonly ObservationIndex[]): ReadonlyMap<number, Lock> {
  const { observations } = trace;
  const locks = new Map<number, Lock>();
  const requests = new Map<TaskIndex, LockUse>();
  const held = new Map<number, LockUse[]>();
  for (const row of rows) {
    const kind = observationKinds[observations.kind[row]];
    const task = observations.task[row];
    const request = requests.get(task);
    if (kind === 'lockReleased') release(trace, row, held);
    else if (kind === 'lockRequested' || kind === 'poolUsed') {
      const lock = entryOf(locks, observations.object[row], () => ({ thread, uses: [] }));
      requests.set(task, addUse(trace, row, lock, kind === 'poolUsed' ? 'internal' : 'direct'));
    } else if (request !== undefined && requests.delete(task)) {
      request.kind = kind === 'lockGranted' ? 'direct' : 'callback';
      request.holder = task;
      request.grantedNs = observations.timeNs.at(row);
      entryOf(held, task * trace.sources.count + request.source, () => []).push(request);
    }
  }
  locks.delete(0);
  return locks;
}

/** Ends the hold of the running task or, in a callback, of the task that started it. */
function release({ observations, tasks, sources }: Trace, row: ObservationIndex, held: Map<number, LockUse[]>): void {
  for (let task = observations.task[row], depth = 0; task >= 0 && depth < maxCallbackDepth; task = tasks.parent[task], depth++) {
    const own = held.get(task * sources.count + observations.source[row]) ?? [];
    if (own.length === 0 || (depth > 0 && own[0].kind === 'direct')) continue;
    own.pop()!.releasedNs = observations.timeNs.at(row);
    return;
  }
}

/** The jobs of one call site start in the order in which they were queued. */
function replayJobs(
  trace: Trace,
  thread: ThreadIndex,
  rows: readonly ObservationIndex[],
  acquired: ReadonlyMap<number, Lock>,
): readonly Lock[] {
  const { kind, object, source } = trace.observations;
  const isQueued = (row: ObservationIndex): boolean => observationKinds[kind[row]] === 'jobQueued';
  const byLock = Map.groupBy(rows, (row) => object[row]);
  byLock.delete(0);
  return Array.from(byLock, ([id, own]) => {
    const known = acquired.get(id);
    // A lock that calls `this.acquire()` for each job would count that job twice.
    const isSame = known?.uses.every((use) => !/^this\.[#\w]+\(\)$/.test(trace.strings[trace.sources.name[use.source]]));
    const lock: Lock = isSame ? known! : { thread, uses: [] };
    const starts = Map.groupBy(own.filter((row) => !isQueued(row)).reverse(), (row) => source[row]);
    for (const row of own.filter(isQueued)) {
      const use = addUse(trace, row, lock, 'job');
      const start = starts.get(use.source)?.pop();
      if (start !== undefined) startJob(trace, start, use);
    }
    lock.uses.sort((a, b) => a.requestedNs - b.requestedNs);
    return lock;
  });
}

function startJob({ observations, tasks }: Trace, row: ObservationIndex, use: LockUse): void {
  use.grantedNs = observations.timeNs.at(row);
  use.result = observations.value[row];
  if (observationKinds[observations.kind[row]] === 'jobStarted') use.holder = observations.task[row];
  use.releasedNs = use.holder < 0 ? use.grantedNs : tasks.settledNs.at(use.holder) || never;
}

export function addUse({ observations }: Trace, row: ObservationIndex, lock: Lock, kind: LockUse['kind']): LockUse {
  const { source, task, value, timeNs } = observations;
  const use = {
    kind,
    lock,
    source: source[row],
    requester: task[row],
    holder: -1,
    promise: value[row],
    result: 0,
    requestedNs: timeNs.at(row),
    grantedNs: never,
    releasedNs: never,
  };
  lock.uses.push(use);
  return use;
}
