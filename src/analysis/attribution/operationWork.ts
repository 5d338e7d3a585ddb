// Answers for which operation within its request, job or test a task works. This refines the owner of `owners.ts`, and never changes it.

import { countBefore } from '../../model/columns/binarySearch.ts';
import { isSynchronous } from '../../model/trace/commands.ts';
import type { SpanIndex, TaskIndex } from '../../model/trace/indexes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { innerOperationOf, innerOperations, outermostOf } from '../activities/operations.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { commandOfSpan } from './commandFacts.ts';
import { handlerReturnsOf, isSharedHandle, tasksOfActivity } from './owners.ts';
import { ownerOfStart } from './remoteWork.ts';
import { type StartedSpan, startsOf } from './startedSpans.ts';

/** The innermost operation of `owner` for which a task works at a time; otherwise `owner`. O(tasks) once per trace, then O(log). */
export function activityWithin(trace: Trace, owner: SpanIndex, task: TaskIndex, atNs: Nanoseconds): SpanIndex {
  const operation = task < 0 || startsByTask(trace).size === 0 ? -1 : operationAt(trace, inheritedOf(trace), task, atNs);
  return operation >= 0 && outermostOf(trace, operation) === owner ? operation : owner;
}

/** The code that has started a command or an outgoing call. For a package, that is the task that has asked for the result. */
export function starterOf(trace: Trace, { span, task }: StartedSpan): { readonly task: TaskIndex; readonly atNs: Nanoseconds } {
  const atNs = trace.spans.startNs.at(span);
  const command = task < 0 ? commandOfSpan(trace).get(span) : undefined;
  if (command === undefined) return { task, atNs };
  return command.asker ?? { task: isSynchronous(command) ? command.writtenIn : -1, atNs };
}

/** The innermost activity of a command or an outgoing call; −1 if its owner is unknown. */
export function activityOfStart(trace: Trace, start: StartedSpan): SpanIndex {
  const { task, atNs } = starterOf(trace, start);
  return activityWithin(trace, ownerOfStart(trace, start)?.span ?? -1, task, atNs);
}

/** Whether a task works for an inner operation at a time, or for one within that. */
export function worksWithin(trace: Trace, operation: SpanIndex, task: TaskIndex, atNs: Nanoseconds): boolean {
  return isWithin(trace, activityWithin(trace, outermostOf(trace, operation), task, atNs), operation);
}

/** As `tasksOfActivity`, also for an inner operation. */
export function tasksWithin(trace: Trace, span: SpanIndex): Uint32Array {
  if (innerOperationOf(trace, span) === undefined) return tasksOfActivity(trace, span);
  return Uint32Array.from(tasksByOperation(trace).get(span) ?? []);
}

const tasksByOperation = oncePerTrace((trace) => {
  const found = new Map(innerOperations(trace).map((span): [SpanIndex, TaskIndex[]] => [span, []]));
  for (const owner of new Set(innerOperations(trace).map((span) => outermostOf(trace, span))))
    for (const task of tasksOfActivity(trace, owner)) {
      const innermost = activityWithin(trace, owner, task, trace.tasks.createdNs.at(task));
      for (let at = innermost; found.has(at); at = innerOperationOf(trace, at)!.outer) found.get(at)!.push(task);
    }
  return found;
});

/** Whether an activity is `outer`, or an operation within it. */
function isWithin(trace: Trace, span: SpanIndex, outer: SpanIndex): boolean {
  let at: SpanIndex | undefined = span;
  while (at !== undefined && at !== outer) at = innerOperationOf(trace, at)?.outer;
  return at === outer;
}

/** By inner operation: its commands and outgoing calls, with those of the operations within it. */
export const startsByOperation: (trace: Trace) => ReadonlyMap<SpanIndex, readonly StartedSpan[]> = oncePerTrace((trace) => {
  const found = new Map(innerOperations(trace).map((span): [SpanIndex, StartedSpan[]] => [span, []]));
  for (const start of found.size === 0 ? [] : startsOf(trace).values())
    for (let at = activityOfStart(trace, start); found.has(at); at = innerOperationOf(trace, at)!.outer) found.get(at)!.push(start);
  return found;
});

/** By task: the operations that it has started, in their order. */
const startsByTask = oncePerTrace((trace) => {
  const followed = innerOperations(trace).filter((span) => innerOperationOf(trace, span)!.task >= 0);
  return Map.groupBy(followed, (span) => innerOperationOf(trace, span)!.task);
});

/** By task: the operation of its creator; otherwise −1. */
const inheritedOf = oncePerTrace((trace) => {
  const { count, parent, createdNs } = trace.tasks;
  const inherited = new Int32Array(count).fill(-1);
  for (let task = 0; task < count; task++)
    if (parent[task] >= 0 && !isSharedHandle(trace, task))
      inherited[task] = operationAt(trace, inherited, parent[task], createdNs.at(task));
  return inherited;
});

function operationAt(trace: Trace, inherited: Int32Array, task: TaskIndex, atNs: Nanoseconds): SpanIndex {
  const started = startsByTask(trace).get(task);
  if (started === undefined) return inherited[task];
  // The task works for an operation until the framework has returned from starting it.
  let span = started[countBefore(started.length, (at) => trace.spans.startNs.at(started[at]) <= atNs) - 1];
  while (innerOperationOf(trace, span)?.task === task) {
    if (atNs <= (handlerReturnsOf(trace).get(span) ?? Number.POSITIVE_INFINITY)) return span;
    span = innerOperationOf(trace, span)!.outer;
  }
  return inherited[task];
}
