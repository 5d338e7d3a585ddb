// The end of an activity, also of one that is still open.

import type { SpanIndex } from '../../model/trace/indexes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { seenUntil } from '../traceEnd.ts';

/** An activity that is still open lasts for as long as its thread was seen. */
export function endOfActivity(trace: Trace, span: SpanIndex): Nanoseconds {
  const { startNs, endNs, thread } = trace.spans;
  return Math.max(startNs.at(span), endNs.at(span) || seenUntil(trace, thread[span]));
}
