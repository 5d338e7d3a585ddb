// Counts the requests and tests that have ended, cheaply enough for each update of a live trace.

import { omittedRequests } from '../../analysis/activities/omittedRequests.ts';
import { traceHas } from '../../analysis/coverage.ts';
import { oncePerTrace } from '../../analysis/oncePerTrace.ts';
import { activityCode, spanCode } from '../../model/codes.ts';
import type { SpanTable, Trace } from '../../model/trace/trace.ts';
import type { Tally } from '../../protocol/runStory.ts';

/** Undefined if none has ended. O(spans), once for each table of spans. */
export function tallyOf(trace: Trace): Tally | undefined {
  const recorded = countEnded(trace.spans);
  const omitted = omittedRequests(trace);
  const requests = recorded.requests + omitted.count;
  if (requests + recorded.tests === 0) return undefined;
  const failedRequests = recorded.failedRequests + omitted.failed;
  const isBehind = trace.spansUntilNs !== undefined;
  return { tests: recorded.tests, requests, failedRequests, isExact: traceHas(trace, 'no gaps'), ...(isBehind && { isBehind }) };
}

const countEnded: (spans: SpanTable) => Omit<Tally, 'isExact'> = oncePerTrace(({ count, kind, outcome }: SpanTable) => {
  const counts = { tests: 0, requests: 0, failedRequests: 0 };
  for (let span = 0; span < count; span++) {
    const hasFailed = outcome[span] === activityCode.failed;
    if (!hasFailed && outcome[span] !== activityCode.succeeded) continue;
    if (kind[span] === spanCode.test) counts.tests++;
    if (kind[span] !== spanCode.request) continue;
    counts.requests++;
    if (hasFailed) counts.failedRequests++;
  }
  return counts;
});
