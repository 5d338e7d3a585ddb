// Chooses the requests or tests that get a lane. Their number has a limit, so that the rows cost the same in a run of any length.

import { exchangeOf } from '../../analysis/activities/httpExchanges.ts';
import { isFailedActivity } from '../../layout/activityRows.ts';
import type { TraceIndex } from '../../layout/traceIndex.ts';
import { spanCode } from '../../model/codes.ts';
import type { SpanIndex } from '../../model/trace/indexes.ts';
import type { Trace } from '../../model/trace/trace.ts';

export const maxListed = 200;
/** Finding the path and the calls of one request reads all events, at the opening and at each live update. */
const maxDetailedEvents = 200_000;

/** Whether each lane has its own path and its calls. Otherwise it has the name of its route, and its calls once it is unfolded. */
export function isDetailed({ events }: Trace): boolean {
  return events.count <= maxDetailedEvents;
}

/** The latest requests, oldest first. One that the program has sent to itself is a part of the request that has caused it. */
export function latestRequests(index: TraceIndex): readonly SpanIndex[] {
  const { trace } = index;
  const isRequest = (span: SpanIndex): boolean => trace.spans.kind[span] === spanCode.request;
  if (!isDetailed(trace)) return latest(index, isRequest);
  const fromOutside = latest(index, (span) => isRequest(span) && !hasTracedClient(trace, span));
  return fromOutside.length > 0 ? fromOutside : latest(index, isRequest);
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
