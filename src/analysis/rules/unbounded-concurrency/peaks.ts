// Finds the moments at which a thread had the most operations of one kind in progress.

import { outcomeCode, taskCode } from '../../../model/codes.ts';
import { freeColumn } from '../../../model/columns/freeColumn.ts';
import { IntegerColumn } from '../../../model/columns/integerColumn.ts';
import { sortTimes } from '../../../model/columns/orderByTime.ts';
import { filterRows, type RowList } from '../../../model/columns/selectRows.ts';
import { entryOf } from '../../../model/entryOf.ts';
import { type ResourceKind, resourceKinds } from '../../../model/kinds/resourceKinds.ts';
import type { TaskIndex } from '../../../model/trace/indexes.ts';
import { runOf } from '../../../model/trace/runs.ts';
import { resourceOf, slicesOf } from '../../../model/trace/taskHistory.ts';
import type { Trace } from '../../../model/trace/trace.ts';
import type { Nanoseconds } from '../../../model/units.ts';
import { unpolledFrom } from '../../blocks/busyTurns.ts';
import { threadHas } from '../../coverage.ts';
import { thresholds } from './thresholds.ts';

/** `calls`: those of one async function, of which many have failed. */
export type Resource = 'pool' | 'connections' | 'processes' | 'calls';

export interface Peak {
  readonly resource: Resource;
  /** In the order of their rows. */
  readonly operations: RowList<TaskIndex>;
  readonly atNs: Nanoseconds;
  readonly longestNs: Nanoseconds;
  /** Without the time in which a result may only have waited for its thread. */
  readonly slowestNs: Nanoseconds;
}

const limited: Partial<Record<ResourceKind, Resource>> = {
  'tcp connect': 'connections',
  'child process': 'processes',
  'file request': 'pool',
  'dns lookup': 'pool',
  'crypto request': 'pool',
  zlib: 'pool',
};

const limitedByCode = resourceKinds.map((kind) => limited[kind]);

/** O(tasks + operations log operations). */
export function findPeaks(trace: Trace): readonly Peak[] {
  const { tasks, lanes } = trace;
  const minFailed = thresholds.minFailed.value;
  const failures = new Uint32Array(lanes.length);
  for (let task = 0; task < tasks.count; task++) if (tasks.outcome[task] === outcomeCode.rejected) failures[tasks.lane[task]]++;
  const groups = new Map<string, { readonly resource: Resource; readonly operations: IntegerColumn }>();
  for (let task = 0; task < tasks.count; task++) {
    const lane = tasks.lane[task];
    const resource = failures[lane] >= minFailed ? 'calls' : limitedByCode[tasks.resource[task]];
    if (resource !== undefined)
      entryOf(groups, `${resource} ${resource === 'calls' ? lane : tasks.thread[task]}`, () => ({
        resource,
        operations: new IntegerColumn(),
      })).operations.push(task);
  }
  return [...groups.values()]
    .map(({ resource, operations }) => peakOf(trace, resource, operations.drain()))
    .filter(({ operations }) => operations.length >= thresholds.minOperations.value)
    .sort((a, b) => Number(a.resource === 'calls') - Number(b.resource === 'calls') || b.operations.length - a.operations.length);
}

function peakOf(trace: Trace, resource: Resource, all: Uint32Array): Peak {
  const { createdNs } = trace.tasks;
  const [starts, ends] = [new Float64Array(all.length), new Float64Array(all.length)];
  all.forEach((task, at) => {
    starts[at] = createdNs.at(task);
    ends[at] = endOf(trace, task);
  });
  sortTimes(starts);
  sortTimes(ends);
  let [ended, most, atNs] = [0, 0, 0];
  starts.forEach((startNs, started) => {
    while (ends[ended] <= startNs) ended++;
    if (started + 1 - ended > most) [most, atNs] = [started + 1 - ended, startNs];
  });
  for (const column of [starts, ends]) freeColumn(column);
  const operations = filterRows(all, (task) => createdNs.at(task) <= atNs && atNs < endOf(trace, task));
  const longestNs = operations.reduce((longest, task) => Math.max(longest, endOf(trace, task) - createdNs.at(task)), 0);
  const slowestNs = operations.reduce((slowest, task) => Math.max(slowest, pendingUntil(trace, task) - createdNs.at(task)), 0);
  return { resource, operations, atNs, longestNs, slowestNs };
}

function pendingUntil(trace: Trace, task: TaskIndex): Nanoseconds {
  const callback = trace.tasks.kind[task] === taskCode.io ? slicesOf(trace, task)[0] : undefined;
  return (callback === undefined ? undefined : unpolledFrom(trace, callback)) ?? endOf(trace, task);
}

/** An operation whose end may be in a gap does not count. */
function endOf(trace: Trace, task: TaskIndex): Nanoseconds {
  const { tasks, slices, threads } = trace;
  if (tasks.kind[task] === taskCode.io && tasks.lastSlice[task] >= 0) return slices.startNs.at(slicesOf(trace, task)[0]);
  // A request without a callback may have been synchronous, like that of `scryptSync`.
  if (['crypto request', 'zlib'].includes(resourceOf(trace, task))) return tasks.createdNs.at(task);
  const thread = tasks.thread[task];
  return (
    tasks.settledNs.at(task) ||
    (threadHas(trace, thread, 'all records') ? threads[thread].endNs || runOf(trace, thread).durationNs : tasks.createdNs.at(task))
  );
}
