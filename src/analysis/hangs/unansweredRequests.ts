// Finds where the work on a request without a response stopped. What its thread ran later belongs to other work.

import type { SourceIndex, SpanIndex, ThreadIndex, WaitIndex } from '../../model/trace/indexes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { activityOutcomes, spanKinds } from '../../model/vocabulary.ts';
import { activitiesOf } from '../activities/taskActivities.ts';
import { type Point, pointOfTask, pointOfThread } from '../blocks/blocks.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { seenUntil } from '../traceEnd.ts';
import { chainOf, waitOfHandler } from './describeOpenRequests.ts';
import { openObstacles } from './lastingObstacles.ts';
import { hasLastingCall } from './obstacleVictims.ts';

export function isUnanswered({ spans }: Trace, span: SpanIndex): boolean {
  return spanKinds[spans.kind[span]] === 'request' && activityOutcomes[spans.outcome[span]] === 'unfinished' && spans.status[span] === 0;
}

/** The innermost wait of its handler; −1 if the handler is not known to wait. */
export function openWaitOfRequest(trace: Trace, request: SpanIndex): WaitIndex {
  return chainOf(trace, waitOfHandler(trace, request))[0] ?? -1;
}

/** The start of that wait, or else the end of the code that received the request. */
export function lastPointOfRequest(trace: Trace, request: SpanIndex): Point | null {
  const { spans, slices, waits } = trace;
  const wait = openWaitOfRequest(trace, request);
  if (wait >= 0) return pointOfTask(trace, waits.task[wait], waits.startNs.at(wait));
  const arrival = pointOfThread(trace, spans.thread[request], spans.startNs.at(request) + 1);
  return arrival && { ...arrival, atNs: slices.endNs.at(arrival.block) };
}

/** A handler that was the last to receive a request without a response. One that keeps the response for later is not recorded. */
export interface LastHandler {
  readonly thread: ThreadIndex;
  readonly source: SourceIndex;
  readonly sinceNs: Nanoseconds;
  /** Whether the client is still connected. */
  readonly isOpen: boolean;
  /** The requests that it may have got. Only their times connect them. */
  readonly requests: readonly SpanIndex[];
}

/** The tracer records a handler within this time. */
const maxDelayNs = 2e8;
const maxHandlers = 100;

/** Without the async functions that are still waiting. O(tasks × lines + observations + spans). */
export const lastHandlersOf: (trace: Trace) => readonly LastHandler[] = oncePerTrace((trace) => {
  const { spans, tasks } = trace;
  const own = openObstacles(trace, 'unansweredRequest');
  const unanswered =
    own.length === 0
      ? []
      : activitiesOf(trace)
          .flat()
          .filter((span) => isUnanswered(trace, span) && openWaitOfRequest(trace, span) < 0);
  const handlers = own.slice(0, maxHandlers).map(([row, end]): LastHandler => {
    const [thread, sinceNs] = [tasks.thread[row.task], row.timeNs];
    const isNear = (span: SpanIndex): boolean => spans.startNs.at(span) <= sinceNs && sinceNs - spans.startNs.at(span) < maxDelayNs;
    const ofThread = unanswered.filter((span) => spans.thread[span] === thread);
    const received = receivedWith(trace, ofThread, row.receivedNs);
    const requests = received >= 0 && row.receivedNs > 0 ? [received] : ofThread.filter(isNear);
    return { thread, source: row.source, sinceNs, isOpen: end === undefined, requests };
  });
  const isWaiting = ([{ thread, source, sinceNs }]: readonly LastHandler[]): boolean =>
    hasLastingCall(trace, { thread, source, fromNs: sinceNs, toNs: seenUntil(trace, thread) });
  return [...Map.groupBy(handlers, ({ source }) => source).values()].filter((alike) => !isWaiting(alike)).flat();
});

/** The last of `requests` that arrived in the callback that ran at `atNs`; −1 if none did. */
function receivedWith(trace: Trace, requests: readonly SpanIndex[], atNs: Nanoseconds): SpanIndex {
  const { thread, startNs } = trace.spans;
  const last = requests.findLast((span) => startNs.at(span) <= atNs) ?? -1;
  const blockAt = (ns: Nanoseconds): number | undefined => pointOfThread(trace, thread[last], ns + 1)?.block;
  return last >= 0 && blockAt(startNs.at(last)) === blockAt(atNs) ? last : -1;
}

/** −1 unless all of its possible requests have the same route. */
export function requestOf({ spans }: Trace, { requests }: LastHandler): SpanIndex {
  return requests.length > 0 && requests.every((span) => spans.name[span] === spans.name[requests[0]]) ? requests[0] : -1;
}

/** 0 if unknown. */
export function lastHandlerOf(trace: Trace, request: SpanIndex): SourceIndex {
  return lastHandlersOf(trace).find((each) => each.requests.includes(request) && requestOf(trace, each) >= 0)?.source ?? 0;
}
