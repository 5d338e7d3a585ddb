// Finds the user's line behind what a library does later, such as opening a connection.

import type { SourceIndex, TaskIndex } from '../../model/trace/indexes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { isUserCall } from '../../model/userCode.ts';
import { findAncestor } from '../ancestors.ts';
import { awaitBehind } from '../blocks/awaitBehind.ts';
import { observationsOf } from '../observations.ts';
import { oncePerTrace } from '../oncePerTrace.ts';

const startsOf = oncePerTrace(
  (trace) => new Map(observationsOf(trace, 'workStarted').map(({ task, timeNs, source }) => [`${task} ${timeNs}`, source])),
);

/** For what a task has started at a time: the line that was on the stack then or when its work began, or else the call that was awaited. 0 if unknown. */
export function sourceBehind(trace: Trace, task: TaskIndex, timeNs: Nanoseconds): SourceIndex {
  const { tasks, waits } = trace;
  const starts = startsOf(trace);
  const startOf = (own: TaskIndex): SourceIndex | undefined => starts.get(`${tasks.parent[own]} ${tasks.createdNs.at(own)}`);
  // What the user's own callback starts does not belong to the line that has scheduled that callback.
  const first = starts.size === 0 ? -1 : findAncestor(trace, task, (at) => isUserCall(trace, at) || startOf(at) !== undefined);
  return starts.get(`${task} ${timeNs}`) ?? (first < 0 ? undefined : startOf(first)) ?? waits.source[awaitBehind(trace, task, timeNs)] ?? 0;
}
