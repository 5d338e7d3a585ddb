// Finds outgoing calls by their start.

import { countBefore } from '../../model/columns/binarySearch.ts';
import type { SpanIndex, ThreadIndex } from '../../model/trace/indexes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { spansByThread } from '../spansByThread.ts';

export const outgoingCallsOf: ReturnType<typeof spansByThread> = spansByThread('outgoing');

/** Recorded times are rounded. */
const roundingNs = 1000;

/** −1 if no call of the thread started then. O(log calls). */
export function callStartedAt(trace: Trace, thread: ThreadIndex, atNs: Nanoseconds): SpanIndex {
  const own = outgoingCallsOf(trace)[thread];
  const call = own[countBefore(own.length, (at) => trace.spans.startNs.at(own[at]) < atNs - roundingNs)] ?? -1;
  return call >= 0 && trace.spans.startNs.at(call) <= atNs + roundingNs ? call : -1;
}
