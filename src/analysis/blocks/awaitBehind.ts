// Finds the user code behind work that is recorded without a line, such as that of a library, a timer or the thread pool.

import { countBefore } from '../../model/columns/binarySearch.ts';
import type { TaskIndex, WaitIndex } from '../../model/trace/indexes.ts';
import { waitsOf } from '../../model/trace/taskHistory.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { isPlainCall } from '../../model/userCode.ts';
import { findAncestor } from '../ancestors.ts';

/** The wait that a function began right after it started the work that led to `task`, if it still lasted at `timeNs`; otherwise −1. */
export function awaitBehind(trace: Trace, task: TaskIndex, timeNs: Nanoseconds): WaitIndex {
  const { tasks, waits } = trace;
  const child = findAncestor(trace, task, (at) => isPlainCall(trace, tasks.parent[at]));
  if (child < 0) return -1;
  const parent = tasks.parent[child];
  const own = waitsOf(trace, parent);
  const found = own[countBefore(own.length, (at) => waits.startNs.at(own[at]) < tasks.createdNs.at(child))] ?? -1;
  return found >= 0 && waits.source[found] !== 0 && waits.startNs.at(found) <= timeNs && !(waits.endNs.at(found) < timeNs) ? found : -1;
}
