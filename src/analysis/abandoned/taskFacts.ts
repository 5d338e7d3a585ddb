// Looks up what a task has started, and where it was waiting at a time.

import { functionCodes } from '../../model/codes.ts';
import { countBefore } from '../../model/columns/binarySearch.ts';
import { sortIntoBuckets } from '../../model/columns/selectRows.ts';
import { entryOf } from '../../model/entryOf.ts';
import type { SpanIndex, TaskIndex, WaitIndex } from '../../model/trace/indexes.ts';
import { waitsOf } from '../../model/trace/taskHistory.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { isUserCall } from '../../model/userCode.ts';
import { endOfWait } from '../attribution/libraryWaits.ts';
import { startsOf } from '../attribution/startedSpans.ts';
import { oncePerTrace } from '../oncePerTrace.ts';

const childrenByTask = oncePerTrace(({ tasks }) => sortIntoBuckets(tasks.count, tasks.count, (task) => tasks.parent[task]));
const sortedChildren = oncePerTrace(() => new Map<TaskIndex, Uint32Array>());
const startsByTask = oncePerTrace((trace) => {
  const inOrder = [...startsOf(trace).values()].sort((a, b) => trace.spans.startNs.at(a.span) - trace.spans.startNs.at(b.span));
  return Map.groupBy(inOrder, ({ task }) => task);
});

/** In the order of their creation. */
export function childrenOf(trace: Trace, task: TaskIndex, fromNs: Nanoseconds = 0, toNs: Nanoseconds = Infinity): Uint32Array {
  const { createdNs } = trace.tasks;
  // A reaction gets its row only when it runs.
  const sort = (): Uint32Array => childrenByTask(trace)(task).toSorted((a, b) => createdNs.at(a) - createdNs.at(b) || a - b);
  const all = entryOf(sortedChildren(trace), task, sort);
  const first = countBefore(all.length, (at) => createdNs.at(all[at]) < fromNs);
  const end = countBefore(all.length, (at) => createdNs.at(all[at]) <= toNs);
  return all.subarray(first, end);
}

/** Its commands and outgoing calls, in the order of their starts. */
export function spansOf(trace: Trace, task: TaskIndex, fromNs: Nanoseconds = 0, toNs: Nanoseconds = Infinity): readonly SpanIndex[] {
  const { startNs } = trace.spans;
  const all = startsByTask(trace).get(task) ?? [];
  const first = countBefore(all.length, (at) => startNs.at(all[at].span) < fromNs);
  const end = countBefore(all.length, (at) => startNs.at(all[at].span) <= toNs);
  return all.slice(first, end).map(({ span }) => span);
}

/** Whether it is a call of an async function or generator of the user. */
export function isCall(trace: Trace, task: TaskIndex): boolean {
  return functionCodes.has(trace.tasks.kind[task]) && isUserCall(trace, task);
}

export function isPendingAt({ tasks }: Trace, task: TaskIndex, atNs: Nanoseconds): boolean {
  return tasks.createdNs.at(task) <= atNs && !(tasks.settledNs.at(task) <= atNs);
}

/** The wait that lasts at this time, or else the next one; −1 if there is none. */
export function waitFrom(trace: Trace, task: TaskIndex, atNs: Nanoseconds): WaitIndex {
  const own = waitsOf(trace, task);
  return own[countBefore(own.length, (at) => endOfWait(trace, own[at]) <= atNs)] ?? -1;
}
