// Treats a queue as a lock if its worker function waits for jobs of the same queue. Each call of that function holds a slot.

import type { TaskIndex } from '../../model/trace/indexes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { taskKinds } from '../../model/vocabulary.ts';
import { observationsOf } from '../observations.ts';
import type { LockObservation } from './lock.ts';
import { type Lock, type LockUse, never } from './lock.ts';
import { addUse, incompleteThreads } from './lockUses.ts';

/** Which call runs which job is unknown, so no request counts as granted: a pending one needs any of the calls. O(tasks). */
export function findWorkerQueues(trace: Trace): readonly Lock[] {
  const { tasks } = trace;
  const rows = observationsOf(trace, 'nestedJobQueued').filter((row) => taskKinds[tasks.kind[row.task]] === 'async function');
  if (rows.length === 0) return [];
  const functionOf = (task: TaskIndex): number => tasks.thread[task] * trace.sources.count + tasks.source[task];
  const requests = Map.groupBy(rows, (row) => functionOf(row.task));
  const queues = new Map(Array.from(requests, ([worker, own]) => [worker, createQueue(trace, own)]));
  for (let task = 0; task < tasks.count; task++) {
    const uses = queues.get(functionOf(task))?.uses;
    uses?.push(slotOf(trace, task, uses[0]));
  }
  const incomplete = incompleteThreads(trace);
  for (const { uses } of queues.values()) uses.sort((a, b) => a.requestedNs - b.requestedNs);
  return [...queues.values()].filter(({ thread }) => !incomplete.has(thread));
}

function createQueue(trace: Trace, requests: readonly LockObservation[]): Lock {
  const lock: Lock = { thread: trace.tasks.thread[requests[0].task], uses: [] };
  for (const row of requests) addUse(row, lock, 'job');
  return lock;
}

function slotOf({ tasks }: Trace, holder: TaskIndex, request: LockUse): LockUse {
  const grantedNs = tasks.createdNs.at(holder);
  const releasedNs = tasks.settledNs.at(holder) || never;
  return { ...request, requester: holder, holder, promise: 0, requestedNs: grantedNs, grantedNs, releasedNs };
}
