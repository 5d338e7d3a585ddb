// Finds the parts of flows that have not ended: activities that were still open, and jobs that still wait in their queues.

import { activityCode, eventCode, markCode, servedCodes, spanCode } from '../../model/codes.ts';
import type { HandoffKind } from '../../model/kinds/handoffKinds.ts';
import { runDuration } from '../../model/trace/excerpt.ts';
import type { Send } from '../../model/trace/handoffs.ts';
import type { EventIndex, SpanIndex } from '../../model/trace/indexes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { activitiesOf } from '../activities/taskActivities.ts';
import { outcomeOfAttempt } from '../attribution/attempts.ts';
import { type Cause, causesOfActivity, handlersOfSend, nextAttemptOf, sendsOf } from '../attribution/handoffs.ts';
import { ownerAt } from '../attribution/owners.ts';
import { recordedGaps } from '../coverage.ts';
import { observationsOf } from '../observations.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { reachesEnd, seenUntil } from '../traceEnd.ts';

/**
 * Why a send has no handler.
 *
 * - `dropped`: the queue has presumably kept an earlier job instead.
 * - `omitted`: handlers of its kind were only counted afterwards, or the recording has a gap there.
 * - `replaced`: a later send has asked the queue to replace it.
 * - `queued`: it is a job, and its queue has traced consumers or its delay is not over. An untraced consumer may still have taken it.
 */
export type NoHandler = 'failed' | 'dropped' | 'omitted' | 'replaced' | 'queued' | 'unknown';

/** Null if it has a known handler. */
export function whyNoHandler(trace: Trace, send: Send): NoHandler | null {
  if (handlersOfSend(trace, send).length > 0) return null;
  if (send.settled?.failure) return 'failed';
  const { handoff, channelKey, timeNs, delayNs } = send.fact;
  const isDelayed = delayNs > timeSince(trace, timeNs);
  if (!isDelayed && mayBeOmitted(trace, handoff, timeNs)) return 'omitted';
  if ((lastReplacingByKey(trace).get(send.fact.replaceKey) ?? send) !== send) return 'replaced';
  if (send.settled?.isDuplicate) return 'dropped';
  if (isDelayed) return 'queued';
  const hasQueue = handoff === 'job' || handoff === 'poolTask';
  const unlinkedNs = lastUnlinkedByChannel(trace).get(channelKey);
  return hasQueue && reachesEnd(trace, send.thread) && unlinkedNs !== undefined && unlinkedNs < timeNs ? 'queued' : 'unknown';
}

/** Until the end of the trace. */
export function timeSince(trace: Trace, atNs: Nanoseconds): Nanoseconds {
  return Math.max(0, runDuration(trace.header) - atNs);
}

/** Whether a request, job or handler was open for as long as its thread was seen. */
export function isCutOff(trace: Trace, span: SpanIndex): boolean {
  const { kind, outcome, endNs, thread } = trace.spans;
  if (outcome[span] !== activityCode.unfinished || !servedCodes.has(kind[span])) return false;
  return reachesEnd(trace, thread[span]) && !(endNs.at(span) < seenUntil(trace, thread[span]));
}

/** Whether it was cut off, and no later attempt has taken its place. */
export function isUnfinished(trace: Trace, span: SpanIndex): boolean {
  return isCutOff(trace, span) && !hasLaterAttempt(trace, span);
}

/** Whether it is a failed attempt of a job whose next one has not started. `isWanted` chooses among the items of a batch. */
export function awaitsRetry(trace: Trace, span: SpanIndex, isWanted?: (cause: Cause) => boolean): boolean {
  const { kind, endNs, thread } = trace.spans;
  if (kind[span] !== spanCode.job || outcomeOfAttempt(trace, span, isWanted) !== 'retried') return false;
  return reachesEnd(trace, thread[span]) && !hasLaterAttempt(trace, span) && !mayBeOmitted(trace, 'job', endNs.at(span));
}

/** The mark of an uncaught error in a task of an activity that was cut off; −1 if there is none. O(events) once per trace. */
export function uncaughtErrorOf(trace: Trace, span: SpanIndex): EventIndex {
  return isCutOff(trace, span) ? (uncaughtByOwner(trace).get(span) ?? -1) : -1;
}

function hasLaterAttempt(trace: Trace, span: SpanIndex): boolean {
  if (nextAttemptOf(trace, span) >= 0) return true;
  // Not every library numbers its attempts.
  const send = causesOfActivity(trace, span)[0]?.send ?? null;
  return send?.fact.handoff === 'job' && handlersOfSend(trace, send).at(-1) !== span;
}

function mayBeOmitted(trace: Trace, kind: HandoffKind, sinceNs: Nanoseconds): boolean {
  return (lastOmittedByKind(trace).get(kind) ?? -1) >= sinceNs || lastGapOf(trace).toNs >= sinceNs;
}

const lastOmittedByKind = oncePerTrace((trace) => {
  const rows = observationsOf(trace, 'omittedHandlers').toSorted((a, b) => a.timeNs - b.timeNs);
  return new Map(rows.map(({ handoff, timeNs }) => [handoff, timeNs]));
});

const lastReplacingByKey = oncePerTrace((trace) => {
  const replacing = sendsOf(trace).filter(({ fact, settled }) => fact.replaceKey !== 0 && !settled?.failure);
  return new Map(replacing.map((send) => [send.fact.replaceKey, send]));
});

const lastGapOf = oncePerTrace((trace) => {
  const gaps = trace.threads.flatMap((_, thread) => recordedGaps(trace, thread));
  return { toNs: gaps.reduce((latest, { toNs }) => Math.max(latest, toNs), -1) };
});

/** For each channel that has handlers: when the last one without a known send started; −1 if all sends are known. */
const lastUnlinkedByChannel = oncePerTrace((trace) => {
  const found = new Map<number, Nanoseconds>();
  for (const span of activitiesOf(trace).flat())
    for (const { received, send } of causesOfActivity(trace, span))
      found.set(received.channelKey, Math.max(found.get(received.channelKey) ?? -1, send === null ? received.timeNs : -1));
  return found;
});

const uncaughtByOwner = oncePerTrace((trace) => {
  const { count, kind, detail, task, timeNs } = trace.events;
  const found = new Map<SpanIndex, EventIndex>();
  for (let event = 0; event < count; event++) {
    if (kind[event] !== eventCode.mark || detail[event] !== markCode.uncaughtException) continue;
    const owner = ownerAt(trace, task[event], timeNs.at(event));
    if (owner?.basis === 'recorded') found.set(owner.span, event);
  }
  return found;
});
