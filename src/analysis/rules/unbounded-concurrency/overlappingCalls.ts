// Finds periodic jobs that an interval starts again while they still run.

import { taskCode } from '../../../model/codes.ts';
import type { TaskIndex } from '../../../model/trace/indexes.ts';
import { waitsOf } from '../../../model/trace/taskHistory.ts';
import type { Trace } from '../../../model/trace/trace.ts';
import { hasWord } from '../../../model/words.ts';
import { thresholds } from './thresholds.ts';

/** For each such interval and function, the calls that started too early. O(sources + tasks + waits). */
export function findOverlappingCalls(trace: Trace): readonly (readonly TaskIndex[])[] {
  const { tasks, sources } = trace;
  const isInterval = sources.facts.map(({ builtin }) => builtin === 'setInterval');
  if (!isInterval.includes(true)) return [];
  const calls: TaskIndex[] = [];
  for (let task = 0; task < tasks.count; task++)
    if (tasks.kind[task] === taskCode['async function'] && tasks.lastWait[task] >= 0 && isInterval[tasks.source[tasks.parent[task]]])
      calls.push(task);
  return [...Map.groupBy(calls, (task) => `${tasks.parent[task]} ${tasks.source[task]}`).values()]
    .filter((all) => isJob(trace, all[0]) && all.length <= countTicks(trace, tasks.parent[all[0]], all.length))
    .map((all) => all.filter((task, at) => at > 0 && overlaps(trace, all[at - 1], task)))
    .filter((early) => early.length >= thresholds.minOverlaps.value);
}

/** Counts up to `max`. More calls than ticks work on different items. */
function countTicks({ tasks, slices }: Trace, interval: TaskIndex, max: number): number {
  let count = 0;
  for (let slice = tasks.lastSlice[interval]; slice >= 0 && count < max; slice = slices.previous[slice]) count++;
  return count;
}

/** The calls of a load generator or a heartbeat are meant to overlap, and only a name shows that. */
function isJob(trace: Trace, task: TaskIndex): boolean {
  const { tasks, waits, strings } = trace;
  const [first] = waitsOf(trace, task);
  return [task, waits.awaited[first]].some((each) => each >= 0 && hasWord(strings[tasks.name[each]], 'job'));
}

/** A call that waits for a lock, or finds nothing to do, does not get to a second wait in that time. */
function overlaps(trace: Trace, earlier: TaskIndex, later: TaskIndex): boolean {
  const [, second] = waitsOf(trace, later);
  const { tasks, waits } = trace;
  return second !== undefined && waits.startNs.at(second) < waits.readyNs.at(tasks.lastWait[earlier]);
}
