// Sums up the time of all answered requests, jobs and handlers of a run, and of each of its main routes.

import { activityCode, servedCodes } from '../../model/codes.ts';
import { sumOf } from '../../model/sumOf.ts';
import type { TimeRange } from '../../model/trace/excerpt.ts';
import type { SpanIndex } from '../../model/trace/indexes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { activitiesOf, hasFailed } from '../activities/taskActivities.ts';
import type { Pausable } from '../pausable.ts';
import { sumActivities } from './activityTime.ts';
import type { TimePart } from './timeParts.ts';

export interface SummedTime {
  readonly spans: readonly SpanIndex[];
  /** The sum of their durations, and of the parts. */
  readonly ns: Nanoseconds;
  /** The largest first. */
  readonly parts: readonly TimePart[];
}

export interface RequestTime extends SummedTime {
  /** Those that took the most time in all. */
  readonly routes: readonly SummedTime[];
  readonly otherRoutes: number;
}

/** More would push the other sections off the first screen. */
const maxRoutes = 8;

/** Requests without a response have no duration, and are left out. */
export function answeredRequests(trace: Trace): readonly SpanIndex[] {
  const { kind, outcome } = trace.spans;
  const isAnswered = (span: SpanIndex): boolean =>
    servedCodes.has(kind[span]) && (outcome[span] === activityCode.succeeded || hasFailed(trace, span));
  return activitiesOf(trace).flat().filter(isAnswered);
}

/** O(slices × log slices). */
export function* timeOfRequests(trace: Trace): Pausable<RequestTime> {
  const { name } = trace.spans;
  const totalOf = (spans: readonly SpanIndex[]): Nanoseconds => sumOf(spans, (span) => lengthOfSpan(trace, span));
  const answered = answeredRequests(trace);
  const byName = Map.groupBy(answered, (span) => name[span]);
  const groups = Array.from(byName.values(), (spans) => ({ spans, ns: totalOf(spans) })).sort((a, b) => b.ns - a.ns);

  const all = yield* sumActivities(
    trace,
    groups.slice(maxRoutes).flatMap(({ spans }) => spans),
  );
  const routes: SummedTime[] = [];
  for (const group of groups.slice(0, maxRoutes)) {
    const sums = yield* sumActivities(trace, group.spans);
    routes.push({ ...group, parts: sums.list() });
    all.addAll(sums);
  }
  const parts = all.list();
  return { spans: answered, ns: totalOf(answered), parts, routes, otherRoutes: groups.length - routes.length };
}

export function lengthOfSpan({ spans }: Trace, span: SpanIndex): Nanoseconds {
  return spans.endNs.at(span) - spans.startNs.at(span);
}

/** From the first start to the last end. */
export function rangeOfSpans({ spans }: Trace, own: readonly SpanIndex[]): TimeRange {
  return {
    fromNs: own.reduce((first, span) => Math.min(first, spans.startNs.at(span)), Number.POSITIVE_INFINITY),
    toNs: own.reduce((last, span) => Math.max(last, spans.endNs.at(span)), 0),
  };
}
