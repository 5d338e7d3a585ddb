// Finds how long a job or a message waited for its handler, and what its consumers did meanwhile.

import { activityCode, transportCode } from '../../model/codes.ts';
import { countBefore } from '../../model/columns/binarySearch.ts';
import type { Observation } from '../../model/facts/observations.ts';
import type { HandoffKind } from '../../model/kinds/handoffKinds.ts';
import type { TimeRange } from '../../model/trace/excerpt.ts';
import type { Send } from '../../model/trace/handoffs.ts';
import type { EventIndex, SpanIndex } from '../../model/trace/indexes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { endOfActivity } from '../activities/endOfActivity.ts';
import { activitiesOf } from '../activities/taskActivities.ts';
import { causesOfActivity, previousAttemptOf, queuedSinceNs } from '../attribution/handoffs.ts';
import { oncePerTrace } from '../oncePerTrace.ts';

export interface QueueWait extends TimeRange {
  /** The job or handler that started at its end. */
  readonly span: SpanIndex;
  /** What it follows. After a `failure`, it includes the back-off. After an attempt that was `unfinished`, no back-off is known. */
  readonly after: 'send' | 'failure' | 'unfinished';
  /** The part of it that the sender asked for. */
  readonly delayNs: Nanoseconds;
  /** Whether the job could not start before other jobs had ended, as the parent in a tree of jobs. */
  readonly waitsForOthers: boolean;
}

/** The handlers of one channel that compete for its items. */
interface Consumers {
  readonly startsNs: Float64Array;
  readonly endsNs: Float64Array;
  readonly maxConcurrent: number;
}

/** A remote call or a socket event has no queue: the time until its handler starts is spent in the network. */
function hasQueue(kind: HandoffKind): boolean {
  return kind !== 'rpc' && kind !== 'event';
}

/** The job or message that a library has taken from its queue at a receive; undefined for any other event. */
export function queuedJobAt(trace: Trace, receive: EventIndex): Observation<'handoffReceived'> | undefined {
  const { detail, task, timeNs } = trace.events;
  return detail[receive] === transportCode.broker ? queuedJobsOf(trace).get(`${task[receive]} ${timeNs.at(receive)}`) : undefined;
}

const queuedJobsOf = oncePerTrace((trace) => {
  const received = activitiesOf(trace).flatMap((own) =>
    own.flatMap((span) => causesOfActivity(trace, span).map((cause) => cause.received)),
  );
  return new Map(received.filter(({ handoff }) => hasQueue(handoff)).map((fact) => [`${fact.task} ${fact.timeNs}`, fact]));
});

/** Null if unknown. `send`: for a batch, the item whose wait is wanted. The default is its earliest one. */
export function queueWaitOf(trace: Trace, span: SpanIndex, send?: Send): QueueWait | null {
  const [cause] = causesOfActivity(trace, span);
  if (cause === undefined || !hasQueue(cause.received.handoff)) return null;
  const toNs = trace.spans.startNs.at(span);
  const after = startOfWait(trace, span);
  const isRetry = after !== 'send';
  const isFirstOfSend = send !== undefined && !isRetry && cause.received.attempt <= 1;
  const fromNs = isFirstOfSend ? Math.min(send.fact.timeNs, toNs) : queuedSinceNs(trace, span);
  if (fromNs === null) return null;
  const sent = isRetry ? undefined : (send ?? cause.send)?.fact;
  const delayNs = Math.min(sent?.delayNs ?? 0, toNs - fromNs);
  return { span, fromNs, toNs, after, delayNs, waitsForOthers: sent?.waitsForOthers === true };
}

function startOfWait(trace: Trace, span: SpanIndex): QueueWait['after'] {
  const previous = previousAttemptOf(trace, span);
  if (previous < 0) return 'send';
  return trace.spans.outcome[previous] === activityCode.unfinished ? 'unfinished' : 'failure';
}

/** How many other handlers of its channel ran during a wait, and how many of them ever ran concurrently. O(log handlers). */
export function workDuring(trace: Trace, { span, fromNs, toNs }: QueueWait): { readonly count: number; readonly maxConcurrent: number } {
  const { startsNs, endsNs, maxConcurrent } = consumersOf(trace).get(consumerKey(trace, span))!;
  const started = countBefore(startsNs.length, (at) => startsNs[at] < toNs);
  const ended = countBefore(endsNs.length, (at) => endsNs[at] <= fromNs);
  return { count: Math.max(0, started - ended), maxConcurrent };
}

function consumerKey(trace: Trace, span: SpanIndex): string {
  const { channelKey, subscriber } = causesOfActivity(trace, span)[0].received;
  return `${channelKey} ${subscriber}`;
}

const consumersOf = oncePerTrace((trace): ReadonlyMap<string, Consumers> => {
  const handlers = activitiesOf(trace).flatMap((own) => own.filter((span) => causesOfActivity(trace, span).length > 0));
  const byChannel = Map.groupBy(handlers, (span) => consumerKey(trace, span));
  return new Map(Array.from(byChannel, ([key, spans]) => [key, describeConsumers(trace, spans)]));
});

function describeConsumers(trace: Trace, spans: readonly SpanIndex[]): Consumers {
  const startsNs = Float64Array.from(spans, (span) => trace.spans.startNs.at(span)).sort();
  const endsNs = Float64Array.from(spans, (span) => endOfActivity(trace, span)).sort();
  const openAt = (startNs: Nanoseconds, at: number): number => at + 1 - countBefore(endsNs.length, (each) => endsNs[each] <= startNs);
  return { startsNs, endsNs, maxConcurrent: startsNs.reduce((most, startNs, at) => Math.max(most, openAt(startNs, at)), 1) };
}
