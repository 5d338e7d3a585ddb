// Sums up the requests of a server by route, and its jobs and handlers by name: how many, how long, and what they waited for.

import { exactNameOf } from '../../analysis/activities/exactName.ts';
import { omittedActivities } from '../../analysis/activities/omittedRequests.ts';
import { activitiesOf, hasFailed } from '../../analysis/activities/taskActivities.ts';
import { codeOfSlice } from '../../analysis/path/busyCode.ts';
import type { Pausable } from '../../analysis/pausable.ts';
import { activityCode, handlerCodes, servedCodes } from '../../model/codes.ts';
import type { SpanIndex } from '../../model/trace/indexes.ts';
import { sumOfTimes } from '../../model/trace/offCpu.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { spanKinds } from '../../model/vocabulary.ts';
import type { ActionTotal, Route, Routes } from '../../protocol/runStory.ts';
import { countOmitted } from '../../report/activityCounts.ts';
import { formatCount } from '../../text/format.ts';
import { t } from '../../text/translate.ts';
import { percentiles } from '../statistics/distribution.ts';
import { allTime } from '../statistics/laneTimes.ts';
import { stepsOfPath } from './criticalSteps.ts';
import { type ActionStep, totalsByAction } from './steps.ts';

/** More would push the other sections off the first screen. */
const maxRoutes = 8;
/** A path costs about as much as its blocks, so only some requests of a route get one: from the fastest to the slowest, evenly. */
const maxPathsPerRoute = 9;
const maxBlocks = 500;

/** The routes that took the most time, the slowest request first. Requests without a response have no duration, and are left out. O(spans log spans). */
export function* routesOf(trace: Trace): Pausable<Routes> {
  const { kind, name, outcome } = trace.spans;
  const isAnswered = (span: SpanIndex): boolean =>
    servedCodes.has(kind[span]) && (outcome[span] === activityCode.succeeded || hasFailed(trace, span));
  const totalOf = (own: readonly SpanIndex[]): Nanoseconds => own.reduce((sum, span) => sum + lengthOf(trace, span), 0);
  const all = Array.from(Map.groupBy(activitiesOf(trace).flat().filter(isAnswered), (span) => name[span]).values(), (own) => ({
    own,
    totalNs: totalOf(own),
  })).sort((a, b) => b.totalNs - a.totalNs);
  const routes: Route[] = [];
  for (const { own } of all.slice(0, maxRoutes)) routes.push(yield* describeRoute(trace, own));
  const omitted = countOmitted(trace);
  const notes = [
    all.length > maxRoutes && t('Routes not listed: {0}.', formatCount(all.length - maxRoutes)),
    omitted !== '' && t('{0} were not recorded, so the medians are unknown.', omitted),
  ];
  const hasHandlers = routes.some(({ slowest }) => handlerCodes.has(kind[slowest]));
  return {
    ...(hasHandlers && { hasHandlers }),
    routes: routes.sort((a, b) => b.slowestNs - a.slowestNs),
    note: notes.filter(Boolean).join(' '),
  };
}

function lengthOf({ spans }: Trace, span: SpanIndex): Nanoseconds {
  return spans.endNs.at(span) - spans.startNs.at(span);
}

function* describeRoute(trace: Trace, requests: readonly SpanIndex[]): Pausable<Route> {
  const { spans, strings } = trace;
  const sorted = requests.toSorted((a, b) => lengthOf(trace, a) - lengthOf(trace, b));
  const [count, slowest] = [sorted.length, sorted.at(-1)!];
  const samples = new Set(
    Array.from({ length: maxPathsPerRoute }, (_, at) => sorted[Math.round((at * (count - 1)) / (maxPathsPerRoute - 1))]),
  );
  const steps: ActionStep[] = [];
  let sampledNs = 0;
  for (const index of samples) {
    for (const step of yield* stepsOfPath(trace, { kind: 'span', index }, maxBlocks)) steps.push(step);
    sampledNs += lengthOf(trace, index);
  }
  // Slow requests are more likely to be recorded, so the median of the records can be a thousand times the true one.
  const isSampled = omittedActivities(trace, spanKinds[spans.kind[slowest]]).count > 0;
  const largest = totalsByAction(steps, allTime).at(0);
  return {
    name: strings[spans.name[slowest]],
    count,
    failed: requests.filter((span) => hasFailed(trace, span)).length,
    medianNs: isSampled
      ? null
      : percentiles(
          Float64Array.from(sorted, (span) => lengthOf(trace, span)),
          [0.5],
        )[0],
    slowestNs: lengthOf(trace, slowest),
    slowest,
    largest:
      largest === undefined
        ? null
        : {
            action: largest.action,
            share: largest.ns / sampledNs,
            time: sumOfTimes([largest]),
            ...(count > 1 && culpritOf(trace, largest)),
          },
  };
}

/** If code has taken the time: the request or test for which it ran longest. */
function culpritOf(trace: Trace, { select }: ActionTotal): Pick<NonNullable<Route['largest']>, 'culprit'> {
  if (select.kind !== 'slice') return {};
  const { span } = codeOfSlice(trace, select.index, trace.slices.startNs.at(select.index), trace.slices.endNs.at(select.index));
  return span < 0 ? {} : { culprit: { span, name: exactNameOf(trace, span) } };
}
