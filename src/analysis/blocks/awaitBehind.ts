// Finds the user code behind work that is recorded without a line, such as that of a library, a timer or the thread pool.

import type { TaskIndex, WaitIndex } from '../../model/trace/indexes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { isPlainCall } from '../../model/userCode.ts';
import { findAncestor } from '../ancestors.ts';
import { isWithinLimit } from '../cutSearches.ts';

const maxLaterWaits = 10_000;

/** The wait that a function began right after it started the work that led to `task`, if it still lasted at `timeNs`; otherwise −1. */
export function awaitBehind(trace: Trace, task: TaskIndex, timeNs: Nanoseconds): WaitIndex {
  const { tasks, waits } = trace;
  const child = findAncestor(trace, task, (at) => isPlainCall(trace, tasks.parent[at]));
  if (child < 0) return -1;
  const parent = tasks.parent[child];
  let found = -1;
  let wait = tasks.lastWait[parent];
  for (let step = 0; wait >= 0 && waits.startNs.at(wait) >= tasks.createdNs.at(child); step++) {
    if (!isWithinLimit(trace, step, maxLaterWaits, 'waits of one call')) return -1;
    found = wait;
    wait = waits.previous[wait];
  }
  return found >= 0 && waits.source[found] !== 0 && waits.startNs.at(found) <= timeNs && !(waits.endNs.at(found) < timeNs) ? found : -1;
}
