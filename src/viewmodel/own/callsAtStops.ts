// Finds the calls that were in progress at the stops of a debugger.
//
//     stops           1        2        3
//     order #1    ────┼────────┼───                in progress at 1 and 2
//     order #2        │   ─────┼────────┼───       at 2 and 3
//     log             │ ──     │        │          at none
//
// A call that joins at a stop has started after the stop before it. So its steps come after those that the user has seen, and these keep
// their numbers.

import { functionCodes } from '../../model/codes.ts';
import { countBefore } from '../../model/columns/binarySearch.ts';
import type { TaskIndex } from '../../model/trace/indexes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { isUserTask } from '../../model/userCode.ts';

export interface CallAtStops {
  readonly task: TaskIndex;
  /** The positions of the first and the last stop at which it was in progress. */
  readonly first: number;
  readonly last: number;
}

/** In the order of their creation. `stops`: in order of time. O(tasks × log stops). */
export function callsAtStops(
  trace: Trace,
  stops: readonly { readonly atNs: Nanoseconds; readonly task: TaskIndex }[],
): readonly CallAtStops[] {
  const { tasks } = trace;
  const stopsByTask = Map.groupBy(stops.keys(), (at) => stops[at].task);
  const calls: CallAtStops[] = [];
  for (let task = 0; task < tasks.count; task++) {
    const own = stopsByTask.get(task);
    // A callback is in progress only while it is paused.
    const isCall = functionCodes.has(tasks.kind[task]) && isUserTask(trace, task);
    const endNs = tasks.settledNs.at(task) || Infinity;
    const first = isCall ? countBefore(stops.length, (at) => stops[at].atNs < tasks.createdNs.at(task)) : 0;
    const end = isCall ? countBefore(stops.length, (at) => stops[at].atNs <= endNs) : 0;
    if (first < end) calls.push({ task, first, last: end - 1 });
    else if (own !== undefined) calls.push({ task, first: own[0], last: own.at(-1)! });
  }
  return calls;
}
