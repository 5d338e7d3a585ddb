// Finds the call in which an error was created, if it came through `Promise.all` or `finally`, or from a synchronous function.

import type { SourceIndex, TaskIndex } from '../../model/trace/indexes.ts';
import { aggregateOfWait, waitsOf } from '../../model/trace/taskHistory.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { codeOf, outcomes } from '../../model/vocabulary.ts';
import { callersOf } from './causalChain.ts';

const rejected = codeOf(outcomes, 'rejected');
/** The cause of a failure is among the last waits of a task. */
const maxWaits = 20;
const maxTasks = 200;

/** Of `task` and the rejected tasks that it waited for, directly or not: the innermost on the stack of the error from `place`. */
export function findThrower(trace: Trace, task: TaskIndex, place: SourceIndex): TaskIndex | undefined {
  const { tasks, sources, strings } = trace;
  const candidates = new Set([task]);
  for (const each of candidates) if (candidates.size < maxTasks) for (const cause of rejectedBefore(trace, each)) candidates.add(cause);
  for (const frame of [place, ...(callersOf(trace).get(place) ?? [])]) {
    const name = strings[sources.name[frame]];
    const isInFrame = (each: TaskIndex): boolean =>
      sources.file[tasks.source[each]] === sources.file[frame] && simpleName(strings[tasks.name[each]]) === name;
    const found = name === '' ? undefined : [...candidates].find(isInFrame);
    if (found !== undefined) return found;
  }
  return undefined;
}

/** The last wait first. Of the members of one wait, the one that failed first comes first. */
function rejectedBefore(trace: Trace, task: TaskIndex): readonly TaskIndex[] {
  const { tasks, waits, aggregates } = trace;
  const hasFailed = (each: TaskIndex): boolean => tasks.outcome[each] === rejected && tasks.settleEvent[each] < tasks.settleEvent[task];
  return waitsOf(trace, task)
    .slice(-maxWaits)
    .reverse()
    .flatMap((wait) => {
      const row = aggregateOfWait(trace, wait);
      const length = row < 0 ? 0 : aggregates.firstMember[row + 1] - aggregates.firstMember[row];
      const members = Array.from({ length }, (_, at) => aggregates.memberTask[aggregates.firstMember[row] + at]);
      return [waits.awaited[wait], ...members].filter(hasFailed).sort((a, b) => tasks.settleEvent[a] - tasks.settleEvent[b]);
    });
}

/** `run` for `Pool.run`; empty for functions that V8 knows no name of, such as `each(async …)`. */
export function simpleName(name: string): string {
  return /^[^ (<]*$/.test(name) ? name.slice(name.lastIndexOf('.') + 1) : '';
}
