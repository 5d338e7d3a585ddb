// Counts the requests, jobs, handlers and tests that have ended, cheaply enough for each update of a live trace.

import { traceHas } from '../../analysis/coverage.ts';
import { oncePerTrace } from '../../analysis/oncePerTrace.ts';
import { activityCode, servedCodes, spanCode } from '../../model/codes.ts';
import type { SpanIndex } from '../../model/trace/indexes.ts';
import type { SpanTable, Trace } from '../../model/trace/trace.ts';
import type { Tally } from '../../protocol/runStory.ts';
import { countOpen, countServed } from '../../report/activityCounts.ts';

/** Undefined if there are none. O(spans), once for each table of spans. */
export function tallyOf(trace: Trace): Tally | undefined {
  const recorded = countEnded(trace.spans);
  const served = countServed(trace);
  const open = countOpen(trace.spans);
  if (served.length + recorded.tests + open.length === 0) return undefined;
  const isBehind = trace.spansUntilNs !== undefined;
  const lastFailure = recorded.lastFailed < 0 ? undefined : describeFailure(trace, recorded.lastFailed);
  return {
    tests: recorded.tests,
    ...(recorded.failedTests > 0 && { failedTests: recorded.failedTests }),
    served,
    ...(open.length > 0 && { open }),
    ...(lastFailure && { lastFailure }),
    isExact: traceHas(trace, 'no gaps'),
    ...(isBehind && { isBehind }),
  };
}

function describeFailure({ spans, strings }: Trace, request: SpanIndex): string {
  return [strings[spans.name[request]], strings[spans.detail[request]]].filter(Boolean).join(' · ');
}

interface Counts extends Required<Pick<Tally, 'tests' | 'failedTests'>> {
  /** −1 if no request, job or handler has failed. */
  readonly lastFailed: SpanIndex;
}

const countEnded: (spans: SpanTable) => Counts = oncePerTrace(({ count, kind, outcome }: SpanTable) => {
  const counts = { tests: 0, failedTests: 0, lastFailed: -1 };
  for (let span = 0; span < count; span++) {
    const hasFailed = outcome[span] === activityCode.failed;
    if (kind[span] === spanCode.test && (hasFailed || outcome[span] === activityCode.succeeded)) counts.tests++;
    if (kind[span] === spanCode.test && hasFailed) counts.failedTests++;
    if (hasFailed && servedCodes.has(kind[span])) counts.lastFailed = span;
  }
  return counts;
});
