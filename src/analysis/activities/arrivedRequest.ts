// Finds the activity of a request by the time of its arrival, with which an observation refers to it.

import { countBefore } from '../../model/columns/binarySearch.ts';
import type { SpanIndex, ThreadIndex } from '../../model/trace/indexes.ts';
import { runOf } from '../../model/trace/runs.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { activitiesOf } from './taskActivities.ts';

/** −1 if no activity has started since. */
export function findArrivedRequest(trace: Trace, thread: ThreadIndex, requestNs: Nanoseconds): SpanIndex {
  const own = activitiesOf(trace)[thread];
  // The tracer reads the clock again for the record of a request.
  return own[countBefore(own.length, (at) => trace.spans.startNs.at(own[at]) < requestNs - runOf(trace, thread).clockErrorNs)] ?? -1;
}
