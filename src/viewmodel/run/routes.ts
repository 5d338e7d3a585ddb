// Sums up the requests of a server by route, and its jobs and handlers by name: how many, how long, and what they waited for.

import { exactNameOf } from '../../analysis/activities/exactName.ts';
import { omittedActivities } from '../../analysis/activities/omittedRequests.ts';
import { hasFailed } from '../../analysis/activities/taskActivities.ts';
import { activityOfSlice } from '../../analysis/path/busyCode.ts';
import { lengthOfSpan, type RequestTime, type SummedTime } from '../../analysis/workload/requestTime.ts';
import type { TimePart } from '../../analysis/workload/timeParts.ts';
import { handlerCodes } from '../../model/codes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { spanKinds } from '../../model/vocabulary.ts';
import type { Route, Routes } from '../../protocol/runStory.ts';
import { actionOfPart } from '../../report/actions.ts';
import { countOmitted } from '../../report/activityCounts.ts';
import { notableTimeOf } from '../../report/mainPart.ts';
import { formatCount } from '../../text/format.ts';
import { t } from '../../text/translate.ts';
import { percentiles } from '../statistics/distribution.ts';

/** The slowest request first. O(requests log requests). */
export function routesOf(trace: Trace, time: RequestTime): Routes {
  const { kind } = trace.spans;
  const routes = time.routes.map((route) => describeRoute(trace, route));
  const omitted = countOmitted(trace);
  const notes = [
    time.otherRoutes > 0 && t('Routes not listed: {0}.', formatCount(time.otherRoutes)),
    omitted !== '' && t('{0} were not recorded, so the medians are unknown, and the shares are those of a sample.', omitted),
  ];
  const hasHandlers = routes.some(({ slowest }) => handlerCodes.has(kind[slowest]));
  return {
    ...(hasHandlers && { hasHandlers }),
    routes: routes.sort((a, b) => b.slowestNs - a.slowestNs),
    note: notes.filter(Boolean).join(' '),
  };
}

function describeRoute(trace: Trace, { spans: requests, ns, parts }: SummedTime): Route {
  const { spans, strings } = trace;
  const sorted = requests.toSorted((a, b) => lengthOfSpan(trace, a) - lengthOfSpan(trace, b));
  const count = sorted.length;
  const slowest = sorted.at(-1)!;
  // Slow requests are more likely to be recorded, so the median of the records can be a thousand times the true one.
  const isSampled = omittedActivities(trace, spanKinds[spans.kind[slowest]]).count > 0;
  const largest = parts[0]?.kind === 'unseen' ? undefined : parts.at(0);
  return {
    name: strings[spans.name[slowest]],
    count,
    failed: requests.filter((span) => hasFailed(trace, span)).length,
    medianNs: isSampled
      ? null
      : percentiles(
          Float64Array.from(sorted, (span) => lengthOfSpan(trace, span)),
          [0.5],
        )[0],
    slowestNs: lengthOfSpan(trace, slowest),
    slowest,
    largest:
      largest === undefined
        ? null
        : {
            action: actionOfPart(trace, largest),
            share: largest.ns / ns,
            time: notableTimeOf(largest),
            ...(count > 1 && culpritOf(trace, largest)),
          },
  };
}

/** If code has taken the time: the request or test for which it ran longest. */
function culpritOf(trace: Trace, { longest: { row, fromNs, toNs } }: TimePart): Pick<NonNullable<Route['largest']>, 'culprit'> {
  if (row?.kind !== 'slice') return {};
  const span = activityOfSlice(trace, row.index, fromNs, toNs);
  return span < 0 ? {} : { culprit: { span, name: exactNameOf(trace, span) } };
}
