// Finds the package that a line of the user calls, and the tasks that follow from that call.
//
//     print ── await pool.acquire() ── create ── connect      the call has started this
//       └───── setInterval(report)                            the user has started that: left out

import { functionCodes } from '../../model/codes.ts';
import { sortIntoBuckets } from '../../model/columns/selectRows.ts';
import type { TaskIndex, WaitIndex } from '../../model/trace/indexes.ts';
import { factsAt, type SourceLocation, sourceLocation } from '../../model/trace/sourceLocation.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { isUserCall } from '../../model/userCode.ts';
import { awaitedPromise } from '../blocks/pendingWaits.ts';
import { oncePerTrace } from '../oncePerTrace.ts';

const keyOf = (location: SourceLocation | null): string => `${location?.file}:${location?.line}`;
const childrenOf = oncePerTrace(({ tasks }) => sortIntoBuckets(tasks.count, tasks.count, (task) => tasks.parent[task]));
const packagesByLine = oncePerTrace((trace) => {
  const sites = trace.sources.facts.flatMap(({ calledPackage }, source) => (calledPackage ? [{ calledPackage, source }] : []));
  return Map.groupBy(sites, ({ source }) => keyOf(sourceLocation(trace, source)));
});

/** Empty if unknown, or if the line calls several. */
export function packageAt(trace: Trace, location: SourceLocation | null): string {
  const [first, ...others] = packagesByLine(trace).get(keyOf(location)) ?? [];
  return first !== undefined && others.every((each) => each.calledPackage === first.calledPackage) ? first.calledPackage : '';
}

/** The package that its line calls, or around whose callback the awaited promise is wrapped. */
export function packageOfWait(trace: Trace, wait: WaitIndex): string {
  const called = packageAt(trace, sourceLocation(trace, trace.waits.source[wait]));
  const creation = awaitedPromise(trace, wait)?.source ?? trace.tasks.source[trace.waits.awaited[wait]] ?? 0;
  return called || (factsAt(trace, creation).calledPackage ?? '');
}

/** All that follows from what the waiting call has started between `sinceNs` and the wait. O(result + children of the call). */
export function workOfWait(trace: Trace, wait: WaitIndex, sinceNs: number): ReadonlySet<TaskIndex> {
  const { tasks, waits } = trace;
  const isOwn = (task: TaskIndex): boolean =>
    tasks.createdNs.at(task) >= sinceNs &&
    tasks.createdNs.at(task) <= waits.startNs.at(wait) &&
    (!isUserCall(trace, task) || (functionCodes.has(tasks.kind[task]) && tasks.isObserved[task] === 1));
  const found = new Set(childrenOf(trace)(waits.task[wait]).filter(isOwn));
  for (const task of found) for (const child of childrenOf(trace)(task)) found.add(child);
  return found;
}
