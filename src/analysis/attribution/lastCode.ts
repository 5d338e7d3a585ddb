// Finds the code that has led to the end of a request or test, or to one of its calls, where level `watch` records no callbacks.

import { type Basis, presumedWithinNs } from '../../model/trace/attribution.ts';
import type { SpanIndex, TaskIndex, WaitIndex } from '../../model/trace/indexes.ts';
import { lastSliceBy } from '../../model/trace/taskHistory.ts';
import { adjacentEvent } from '../../model/trace/threadEvents.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { type Point, pointOfEvent, pointOfTask, pointOfThread } from '../blocks/blocks.ts';
import { detailOf } from '../coverage.ts';
import { hasRecordedOwner, ownerOf, tasksOfActivity } from './owners.ts';

/** A framework needs some time between two calls, and for sending the response. After more than this part, something else has come between. */
const maxUnseenShare = 1 / 10;

/** That of its own calls, or else of a call without a known owner that ran right before. Null if code without records has ended it. */
export function lastPointOfActivity(trace: Trace, span: SpanIndex, endNs: Nanoseconds): Point | null {
  const thread = trace.spans.thread[span];
  const last = pointOfThread(trace, thread, endNs);
  if (last === null || detailOf(trace, thread, endNs) === 'full') return last;
  const task = trace.slices.task[last.block];
  const mayBeOwn = trace.tasks.createdNs.at(task) >= trace.spans.startNs.at(span) && !hasRecordedOwner(trace, task);
  return lastOwnPoint(trace, span, endNs) ?? (mayBeOwn && endNs - last.atNs <= presumedWithinNs ? last : null);
}

/** Calls of other requests can come between two of one request, if the same callback has resumed them all. */
const maxEventsBetween = 64;

/** For a call that code without records has made, such as the handler after a hook: where the previous call of its activity has stopped. */
export function pointBeforeCall(trace: Trace, call: TaskIndex): Point | null {
  const { tasks, events } = trace;
  const span = ownerOf(trace, call)?.span;
  let event = tasks.createEvent[call];
  for (let step = 0; span !== undefined && event >= 0 && step < maxEventsBetween; step++) {
    event = adjacentEvent(trace, event, -1);
    if (event < 0 || ownerOf(trace, events.task[event])?.span !== span) continue;
    return isRightBefore(trace, span, events.timeNs.at(event), tasks.createdNs.at(call)) ? pointOfEvent(trace, event) : null;
  }
  return null;
}

/** O(calls of the activity). */
function lastOwnPoint(trace: Trace, span: SpanIndex, atNs: Nanoseconds): Point | null {
  let last = { task: -1, endNs: -1 };
  for (const task of tasksOfActivity(trace, span)) {
    const slice = lastSliceBy(trace, task, atNs);
    const endNs = slice < 0 ? -1 : Math.min(atNs, trace.slices.endNs.at(slice));
    if (endNs > last.endNs) last = { task, endNs };
  }
  return last.task >= 0 && isRightBefore(trace, span, last.endNs, atNs) ? pointOfTask(trace, last.task, last.endNs) : null;
}

function isRightBefore({ spans }: Trace, span: SpanIndex, earlierNs: Nanoseconds, atNs: Nanoseconds): boolean {
  return atNs - earlierNs <= Math.max(presumedWithinNs, (atNs - spans.startNs.at(span)) * maxUnseenShare);
}

/** Whether records show that a chain of waits, from the innermost on, is that of an activity. A wait may only have ended together with a call. */
export function basisOfWaits(trace: Trace, span: SpanIndex, [inner, ...outer]: readonly WaitIndex[]): Basis {
  const owner = ownerOf(trace, trace.waits.task[inner]);
  return owner?.span === span && !outer.some((wait) => trace.attribution?.endedCalls.has(wait)) ? owner.basis : 'presumed';
}
