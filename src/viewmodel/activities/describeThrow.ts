// Says which call of a failed request has thrown. The message of an error that the program catches is not recorded.

import { waterfallOf } from '../../analysis/attribution/waterfall.ts';
import { findOrigin } from '../../analysis/failures/errorOrigin.ts';
import { isFailedActivity } from '../../layout/activityRows.ts';
import { outcomeCode, spanCode } from '../../model/codes.ts';
import type { SpanIndex } from '../../model/trace/indexes.ts';
import { shortLocation, sourceLocation } from '../../model/trace/sourceLocation.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { t } from '../../text/translate.ts';

/** The origin of the last error before the response. Empty if there was none, or the span is no failed request. O(its work). */
export function describeThrow(trace: Trace, span: SpanIndex): string {
  const { spans, tasks, waits, strings } = trace;
  if (spans.kind[span] !== spanCode.request || !isFailedActivity(trace, span)) return '';
  const calls = waterfallOf(trace, span).work.flatMap(({ item }) => (item.kind === 'task' ? [item.index] : []));
  const rejected = calls.filter((call) => tasks.outcome[call] === outcomeCode.rejected && tasks.settledNs.at(call) <= spans.endNs.at(span));
  const last = rejected.sort((a, b) => tasks.settledNs.at(a) - tasks.settledNs.at(b)).at(-1);
  if (last === undefined) return '';

  const { task } = findOrigin(trace, last, 0);
  const name = strings[tasks.name[task]];
  const wait = tasks.lastWait[task];
  const lastAwait = wait < 0 ? null : sourceLocation(trace, waits.source[wait]);
  return lastAwait === null ? t('{0} threw an error', name) : t('{0} threw an error after {1}', name, shortLocation(lastAwait));
}
