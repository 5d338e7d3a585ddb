// Finds when each thread had finished its tests.

import { activityCode } from '../../model/codes.ts';
import type { ThreadIndex } from '../../model/trace/indexes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { testsOf } from '../activities/tests.ts';
import { oncePerTrace } from '../oncePerTrace.ts';

/** Only threads that have tests. Infinite if one of them did not finish. */
export const testEndsOf: (trace: Trace) => ReadonlyMap<ThreadIndex, Nanoseconds> = oncePerTrace((trace) => {
  const { thread, outcome, endNs } = trace.spans;
  const ends = new Map<ThreadIndex, Nanoseconds>();
  for (const test of testsOf(trace))
    ends.set(thread[test], Math.max(ends.get(thread[test]) ?? 0, outcome[test] === activityCode.unfinished ? Infinity : endNs.at(test)));
  return ends;
});
