// Counts the requests and tests that have ended, cheaply enough for each update of a live trace.

import { omittedRequests } from '../../analysis/activities/omittedRequests.ts';
import { traceHas } from '../../analysis/coverage.ts';
import { oncePerTrace } from '../../analysis/oncePerTrace.ts';
import { activityCode, spanCode } from '../../model/codes.ts';
import type { SpanIndex } from '../../model/trace/indexes.ts';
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
  const lastFailure = recorded.lastFailed < 0 ? undefined : describeFailure(trace, recorded.lastFailed);
  return {
    tests: recorded.tests,
    requests,
    failedRequests,
    ...(lastFailure && { lastFailure }),
    isExact: traceHas(trace, 'no gaps'),
    ...(isBehind && { isBehind }),
  };
}

function describeFailure({ spans, strings }: Trace, request: SpanIndex): string {
  return [strings[spans.name[request]], strings[spans.detail[request]]].filter(Boolean).join(' · ');
}

interface Counts extends Pick<Tally, 'tests' | 'requests' | 'failedRequests'> {
  /** −1 if no request has failed. */
  readonly lastFailed: SpanIndex;
}

const countEnded: (spans: SpanTable) => Counts = oncePerTrace(({ count, kind, outcome }: SpanTable) => {
  const counts = { tests: 0, requests: 0, failedRequests: 0, lastFailed: -1 };
  for (let span = 0; span < count; span++) {
    const hasFailed = outcome[span] === activityCode.failed;
    if (!hasFailed && outcome[span] !== activityCode.succeeded) continue;
    if (kind[span] === spanCode.test) counts.tests++;
    if (kind[span] !== spanCode.request) continue;
    counts.requests++;
    if (!hasFailed) continue;
    counts.failedRequests++;
    counts.lastFailed = span;
  }
  return counts;
});
