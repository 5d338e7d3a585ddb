// Counts the tests and requests of a run.

import { omittedRequests } from '../analysis/activities/omittedRequests.ts';
import { runHas, threadHas, traceHas } from '../analysis/coverage.ts';
import { recordedTime } from '../analysis/time/recordedTime.ts';
import type { Trace } from '../model/trace/trace.ts';
import { type ActivityOutcome, activityOutcomes, type SpanKind, spanKinds } from '../model/vocabulary.ts';
import { formatCount, formatDuration } from '../text/format.ts';
import { t, translateCount } from '../text/translate.ts';

/** Null unless more than `minShare` of the requests failed. */
export function describeFailedRequests(trace: Trace, minShare = 0): string | null {
  const failed = countActivities(trace, 'request', ['failed']) + omittedRequests(trace).failed;
  const total = countAnswered(trace);
  return failed > total * minShare ? t('{0} of {1} failed', formatCount(failed), translateCount(total, 'request', 'requests')) : null;
}

export function countRequests(trace: Trace): string | null {
  const count = countAnswered(trace);
  return count === 0 ? null : translateCount(count, 'request', 'requests');
}

export interface CountedTime {
  readonly time: string;
  /** False if there are several threads: each has gaps of its own, so activities may be missing within that time. */
  readonly isExact: boolean;
}

/** The time that the number of activities refers to. Null if that is the whole run. */
export function describeCountedTime(trace: Trace, kind: SpanKind): CountedTime | null {
  const { spans } = trace;
  const activities = Array.from({ length: spans.count }, (_, span) => span).filter((span) => spanKinds[spans.kind[span]] === kind);
  const own = [...new Set(activities.map((span) => spans.thread[span]))];
  // Dropped records can also be those of whole threads.
  const isPartial =
    own.length === 0
      ? !traceHas(trace, 'no gaps')
      : own.some((thread) => !runHas(trace, thread, 'no gaps') || !threadHas(trace, thread, 'no gaps'));
  return isPartial ? { time: formatDuration(recordedTime(trace, own)), isExact: own.length === 1 } : null;
}

function countAnswered(trace: Trace): number {
  return countActivities(trace, 'request', ['succeeded', 'failed']) + omittedRequests(trace).count;
}

export function countActivities({ spans }: Trace, kind: SpanKind, outcomes: readonly ActivityOutcome[]): number {
  let count = 0;
  for (let span = 0; span < spans.count; span++)
    if (spanKinds[spans.kind[span]] === kind && outcomes.includes(activityOutcomes[spans.outcome[span]])) count++;
  return count;
}
