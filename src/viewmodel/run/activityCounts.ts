// Counts the tests and requests of a run.

import type { Trace } from '../../model/trace.ts';
import { type ActivityOutcome, activityOutcomes, type SpanKind, spanKinds } from '../../model/vocabulary.ts';
import { formatCount } from '../../text/format.ts';
import { t, translateCount } from '../../text/translate.ts';

/** Null unless more than `minShare` of the requests failed. */
export function describeFailedRequests(trace: Trace, minShare = 0): string | null {
  const failed = countActivities(trace, 'request', ['failed']);
  const total = failed + countActivities(trace, 'request', ['succeeded']);
  return failed > total * minShare ? t('{0} of {1} failed', formatCount(failed), translateCount(total, 'request', 'requests')) : null;
}

export function countRequests(trace: Trace): string | null {
  const count = countActivities(trace, 'request', ['succeeded', 'failed']);
  return count === 0 ? null : translateCount(count, 'request', 'requests');
}

export function countActivities({ spans }: Trace, kind: SpanKind, outcomes: readonly ActivityOutcome[]): number {
  let count = 0;
  for (let span = 0; span < spans.count; span++)
    if (spanKinds[spans.kind[span]] === kind && outcomes.includes(activityOutcomes[spans.outcome[span]])) count++;
  return count;
}
