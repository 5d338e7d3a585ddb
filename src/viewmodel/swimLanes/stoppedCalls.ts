// Finds the stops of a debugger in a trace, and the calls in which it has stopped.

import { oncePerTrace } from '../../analysis/oncePerTrace.ts';
import type { PastStop } from '../../layout/rows/rowLayout.ts';
import { reasonCode, spanCode } from '../../model/codes.ts';
import { countBefore } from '../../model/columns/binarySearch.ts';
import type { TaskIndex, ThreadIndex } from '../../model/trace/indexes.ts';
import { traceTime } from '../../model/trace/standstills.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';

/** With those that were below them on the stack. They keep their lanes from one stop to the next. O(waits). */
export const stoppedCallsOf: (trace: Trace) => ReadonlySet<TaskIndex> = oncePerTrace(({ waits }) => {
  const calls = new Set<TaskIndex>();
  for (let wait = 0; wait < waits.count; wait++) if (waits.reason[wait] === reasonCode.debugger) calls.add(waits.task[wait]);
  return calls;
});

export interface RecordedStop extends PastStop {
  /** In the time of the trace. */
  readonly atNs: Nanoseconds;
  readonly thread: ThreadIndex;
  /** −1 outside of all tasks. */
  readonly task: TaskIndex;
}

/** Records contain rounded times. */
const roundingNs = 1000;

/** Those whose records have been read, in order of time. O(spans + stops × log stops). */
export function findStops({ spans, header }: Trace, stops: readonly PastStop[]): readonly RecordedStop[] {
  const times = stops.map(({ timeNs }) => traceTime(header.standstills ?? [], timeNs));
  const found: RecordedStop[] = [];
  for (let span = 0; span < spans.count; span++) {
    if (spans.kind[span] !== spanCode.paused) continue;
    const atNs = spans.startNs.at(span);
    const at = countBefore(times.length, (each) => times[each] < atNs - roundingNs);
    if (times[at] <= atNs + roundingNs) found.push({ ...stops[at], atNs, thread: spans.thread[span], task: spans.task[span] });
  }
  return found.sort((a, b) => a.atNs - b.atNs);
}
