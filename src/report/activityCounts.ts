// Counts the tests, requests, jobs and handlers of a run.

import { omittedActivities } from '../analysis/activities/omittedRequests.ts';
import { runHas, threadHas, traceHas } from '../analysis/coverage.ts';
import { oncePerTrace } from '../analysis/oncePerTrace.ts';
import { recordedTime } from '../analysis/time/recordedTime.ts';
import { activityCode, servedKinds, spanCode } from '../model/codes.ts';
import { handoffKinds } from '../model/kinds/handoffKinds.ts';
import type { SpanTable, Trace } from '../model/trace/trace.ts';
import { type ActivityOutcome, activityOutcomes, type SpanKind, spanKinds } from '../model/vocabulary.ts';
import type { OpenCount, ServedCount } from '../protocol/runStory.ts';
import { countOfKind, countOfKinds } from '../text/countOfKind.ts';
import { formatCount, formatDuration } from '../text/format.ts';
import { t } from '../text/translate.ts';

/** Only the kinds that the run has, requests first. O(spans), once for each table of spans. */
export function countServed(trace: Trace): readonly ServedCount[] {
  const withOmitted = ({ kind, count, failed }: ServedCount): ServedCount => {
    const omitted = omittedActivities(trace, kind);
    return { kind, count: count + omitted.count, failed: failed + omitted.failed };
  };
  return countRecorded(trace.spans)
    .map(withOmitted)
    .filter(({ count }) => count > 0);
}

const countRecorded = oncePerTrace((spans: SpanTable): readonly ServedCount[] => {
  const counts = new Map(servedKinds.map((kind) => [spanCode[kind], { kind, count: 0, failed: 0 }]));
  for (let span = 0; span < spans.count; span++) {
    const own = counts.get(spans.kind[span]);
    const hasFailed = spans.outcome[span] === activityCode.failed;
    if (own === undefined || (!hasFailed && spans.outcome[span] !== activityCode.succeeded)) continue;
    own.count++;
    if (hasFailed) own.failed++;
  }
  return [...counts.values()];
});

/** The requests, jobs, handlers and tests that have not ended, or whose client has gone. Only the kinds that the run has. */
export const countOpen: (spans: SpanTable) => readonly OpenCount[] = oncePerTrace((spans: SpanTable) => {
  const counts = new Map((['test', ...servedKinds] as const).map((kind) => [spanCode[kind], { kind, count: 0 }]));
  for (let span = 0; span < spans.count; span++) {
    const own = counts.get(spans.kind[span]);
    if (own !== undefined && spans.outcome[span] === activityCode.unfinished) own.count++;
  }
  return [...counts.values()].filter(({ count }) => count > 0);
});

/** `3 of 12 jobs failed`, for the first kind of which more than `minShare` failed; otherwise null. */
export function describeFailedRequests(trace: Trace, minShare = 0): string | null {
  const served = countServed(trace).find(({ count, failed }) => failed > count * minShare);
  return served === undefined ? null : t('{0} of {1} failed', formatCount(served.failed), countOfKind(served.kind, served.count));
}

/** `12 requests, 12 jobs`; null if none has ended. */
export function countRequests(trace: Trace): string | null {
  return countOfKinds(countServed(trace)) || null;
}

/** `300 requests, 20 jobs`; empty unless some were only counted, because their server was under load. */
export function countOmitted(trace: Trace): string {
  return countOfKinds(servedKinds.map((kind) => ({ kind, ...omittedActivities(trace, kind) })).filter(({ count }) => count > 0));
}

/** Empty unless jobs or handlers were only counted. */
export function describeOmittedHandlers(trace: Trace): string {
  const count = handoffKinds.reduce((sum, kind) => sum + omittedActivities(trace, kind).count, 0);
  return count === 0 ? '' : t('Under heavy load, {0} more jobs or handlers were counted but not recorded.', formatCount(count));
}

export interface CountedTime {
  readonly time: string;
  /** False if there are several threads: each has gaps of its own, so activities may be missing within that time. */
  readonly isExact: boolean;
}

/** The time that the number of activities refers to. Null if that is the whole run. */
export function describeCountedTime(trace: Trace, kinds: readonly SpanKind[]): CountedTime | null {
  const { spans } = trace;
  const activities = Array.from({ length: spans.count }, (_, span) => span).filter((span) => kinds.includes(spanKinds[spans.kind[span]]));
  const own = [...new Set(activities.map((span) => spans.thread[span]))];
  // Dropped records can also be those of whole threads.
  const isPartial =
    own.length === 0
      ? !traceHas(trace, 'no gaps')
      : own.some((thread) => !runHas(trace, thread, 'no gaps') || !threadHas(trace, thread, 'no gaps'));
  return isPartial ? { time: formatDuration(recordedTime(trace, own)), isExact: own.length === 1 } : null;
}

export function countActivities({ spans }: Trace, kind: SpanKind, outcomes: readonly ActivityOutcome[]): number {
  let count = 0;
  for (let span = 0; span < spans.count; span++)
    if (spanKinds[spans.kind[span]] === kind && outcomes.includes(activityOutcomes[spans.outcome[span]])) count++;
  return count;
}
