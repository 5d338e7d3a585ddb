// Finds the calls that were in progress at the stops of a debugger.
//
//     stops           1        2        3
//     order #1    ────┼────────┼───                in progress at 1 and 2
//     order #2        │   ─────┼────────┼───       at 2 and 3
//     log             │ ──     │        │          at none
//
// A call that joins at a stop has started after the stop before it. So its steps come after those that the user has seen, and these keep
// their numbers.

import { functionCodes, spanCode } from '../../model/codes.ts';
import { countBefore } from '../../model/columns/binarySearch.ts';
import type { TaskIndex } from '../../model/trace/indexes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { isUserTask } from '../../model/userCode.ts';

export interface CallAtStops {
  readonly task: TaskIndex;
  /** The first and the last stop at which it was in progress. */
  readonly firstNs: Nanoseconds;
  readonly lastNs: Nanoseconds;
  /** The stop before the first of them; 0 if there is none. */
  readonly joinsAfterNs: Nanoseconds;
}

/** In the order of their creation. A trace without a stop has those in progress at its end. O(spans + tasks × log stops). */
export function callsAtStops(trace: Trace, paused: TaskIndex): readonly CallAtStops[] {
  const { tasks } = trace;
  const stops = stopsOf(trace, paused);
  const stopsByTask = Map.groupBy(stops.keys(), (at) => stops[at].task);
  const calls: CallAtStops[] = [];
  const add = (task: TaskIndex, first: number, last: number): void =>
    void calls.push({ task, firstNs: stops[first].atNs, lastNs: stops[last].atNs, joinsAfterNs: stops[first - 1]?.atNs ?? 0 });
  for (let task = 0; task < tasks.count; task++) {
    const own = stopsByTask.get(task);
    if (!functionCodes.has(tasks.kind[task]) || !isUserTask(trace, task)) {
      // A callback is in progress only while it is paused.
      if (own !== undefined) add(task, own[0], own.at(-1)!);
      continue;
    }
    const endNs = tasks.settledNs.at(task) || Infinity;
    const first = countBefore(stops.length, (at) => stops[at].atNs < tasks.createdNs.at(task));
    const end = countBefore(stops.length, (at) => stops[at].atNs <= endNs);
    if (first < end) add(task, first, end - 1);
    else if (own !== undefined) add(task, own[0], own.at(-1)!);
  }
  return calls;
}

function stopsOf({ spans }: Trace, paused: TaskIndex): readonly { readonly atNs: Nanoseconds; readonly task: TaskIndex }[] {
  const stops = [];
  for (let span = 0; span < spans.count; span++)
    if (spans.kind[span] === spanCode.paused) stops.push({ atNs: spans.startNs.at(span), task: spans.task[span] });
  return stops.length === 0 ? [{ atNs: Infinity, task: paused }] : stops.sort((a, b) => a.atNs - b.atNs);
}
