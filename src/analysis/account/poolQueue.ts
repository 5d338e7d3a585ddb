// Reconstructs the queue of the libuv thread pool from the starts and ends of its requests.

import { isPoolWork } from '../../model/kinds/resourceKinds.ts';
import type { TaskIndex } from '../../model/trace/indexes.ts';
import { describeProcess, processLaneOf } from '../../model/trace/runs.ts';
import { resourceOf } from '../../model/trace/taskHistory.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { threadHas } from '../coverage.ts';

export interface PoolRequest {
  readonly task: TaskIndex;
  readonly createdNs: Nanoseconds;
  /** When a thread of the pool took it. */
  readonly startNs: Nanoseconds;
  readonly endNs: Nanoseconds;
}

export interface PoolQueue {
  readonly size: number;
  /** In the order of the queue. */
  readonly requests: readonly PoolRequest[];
}

/** For each process with a request that took at least `minNs`. O(tasks + requests × log requests). */
export function poolQueuesOf(trace: Trace, minNs: Nanoseconds): readonly PoolQueue[] {
  const { tasks, slices, threads } = trace;
  const all: TaskIndex[] = [];
  for (let task = 0; task < tasks.count; task++) if (isPoolWork(resourceOf(trace, task))) all.push(task);
  // A request without a callback may have been synchronous, like that of `pbkdf2Sync`.
  const completed = all.filter((task) => tasks.lastSlice[task] >= 0);
  const endOf = (task: TaskIndex): Nanoseconds => slices.startNs.at(tasks.lastSlice[task]);
  return [...Map.groupBy(completed, (task) => processLaneOf(trace, tasks.thread[task]))].flatMap(([process, own]) => {
    const size = describeProcess(trace, tasks.thread[own[0]])?.threadPoolSize;
    // All threads of a process share its pool.
    const isKnown = threads.every((_, thread) => processLaneOf(trace, thread) !== process || threadHas(trace, thread, 'level full'));
    if (size === undefined || !isKnown || own.every((task) => endOf(task) - tasks.createdNs.at(task) < minNs)) return [];
    const ends = Float64Array.from(own, endOf).sort();
    own.sort((a, b) => tasks.createdNs.at(a) - tasks.createdNs.at(b));
    // First in, first out: a request starts when all but `size − 1` of those before it have ended.
    const requests = own.map((task, at) => {
      const createdNs = tasks.createdNs.at(task);
      return { task, createdNs, startNs: Math.max(createdNs, ends[at - size] ?? 0), endNs: endOf(task) };
    });
    // Otherwise the pool is larger than recorded: the program has set its size itself.
    const overtaking = requests.filter(({ startNs, endNs }) => startNs - endNs > minNs);
    return overtaking.length > 0 ? [] : [{ size, requests }];
  });
}

/** The requests that ran while another one was queued. O(requests). */
export function occupantsDuring({ requests }: PoolQueue, queued: PoolRequest): readonly PoolRequest[] {
  return requests.filter(({ startNs, endNs }) => startNs < queued.startNs && endNs > queued.createdNs);
}
