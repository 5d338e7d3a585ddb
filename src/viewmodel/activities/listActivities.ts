// Chooses the requests, jobs or tests that get a lane. Their number has a limit, so that the rows cost the same in a run of any length.

import { exchangeOf } from '../../analysis/activities/httpExchanges.ts';
import { causeOfActivity } from '../../analysis/attribution/caused.ts';
import { sendsOf } from '../../analysis/attribution/handoffs.ts';
import { isFailedActivity } from '../../layout/activityRows.ts';
import type { TraceIndex } from '../../layout/traceIndex.ts';
import { servedCodes, spanCode } from '../../model/codes.ts';
import { handoffKinds } from '../../model/kinds/handoffKinds.ts';
import type { SpanIndex } from '../../model/trace/indexes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { countActivities } from '../table/tableSpans.ts';

/** This many activities get a lane. While the user holds the list still, no lane leaves it, so it can grow to twice as many. */
export const maxListed = 200;
/** Finding the path and the calls of one request reads all events, at the opening and at each live update. */
const maxDetailedEvents = 200_000;

/** Whether each lane has its own path and its calls. Otherwise it has the name of its route, and its calls once it is unfolded. */
export function isDetailed({ events }: Trace): boolean {
  return events.count <= maxDetailedEvents;
}

/** Whether jobs and handlers are below their causes. Otherwise each has a lane, because a large live trace can't be linked at each update. */
export function showsFlows(trace: Trace): boolean {
  return (isDetailed(trace) || trace.header.ended !== null) && (sendsOf(trace).length > 0 || hasHandlers(trace));
}

function hasHandlers({ spans }: Trace): boolean {
  return handoffKinds.some((kind) => countActivities(spans)[kind] > 0);
}

/**
 * The latest requests, and jobs and handlers without a known cause, oldest first. A request that the program has sent to itself is a part
 * of the activity that has caused it.
 */
export function latestServed(index: TraceIndex): readonly SpanIndex[] {
  const { trace } = index;
  const { kind } = trace.spans;
  const hasFlows = showsFlows(trace);
  const isFirst = (span: SpanIndex): boolean => servedCodes.has(kind[span]) && !(hasFlows && causeOfActivity(trace, span) >= 0);
  if (!isDetailed(trace)) return latest(index, isFirst);
  const fromOutside = latest(index, (span) => isFirst(span) && !hasTracedClient(trace, span));
  return fromOutside.some((span) => kind[span] === spanCode.request) ? fromOutside : latest(index, isFirst);
}

function hasTracedClient(trace: Trace, request: SpanIndex): boolean {
  const exchange = exchangeOf(trace, request);
  return exchange !== null && trace.messages.send[exchange.request] >= 0;
}

/** The failed tests, and then the latest of the others. */
export function failedAndLatestTests(index: TraceIndex): readonly SpanIndex[] {
  const { trace } = index;
  const isTest = (span: SpanIndex): boolean => trace.spans.kind[span] === spanCode.test;
  const failed = latest(index, (span) => isTest(span) && isFailedActivity(trace, span));
  const others = latest(index, (span) => isTest(span) && !isFailedActivity(trace, span));
  return [...failed, ...others.slice(Math.max(0, failed.length + others.length - maxListed))];
}

/** No lane leaves or moves while the user looks at one, so the list only grows, to twice its usual limit. */
export function heldList(earlier: readonly SpanIndex[], current: readonly SpanIndex[]): readonly SpanIndex[] {
  return [...new Set([...earlier, ...current])].slice(0, 2 * maxListed);
}

/** In order of their starts. */
function latest({ trace: { spans }, spans: byThread }: TraceIndex, isWanted: (span: SpanIndex) => boolean): readonly SpanIndex[] {
  const found = byThread.flatMap(({ items }) => {
    const own: SpanIndex[] = [];
    for (let at = items.length - 1; at >= 0 && own.length < maxListed; at--)
      if (spans.lane[items[at]] >= 0 && isWanted(items[at])) own.push(items[at]);
    return own;
  });
  return found.sort((a, b) => spans.startNs.at(a) - spans.startNs.at(b) || a - b).slice(-maxListed);
}
