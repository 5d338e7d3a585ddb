// The calls in which a debugger has stopped. They keep their lanes, so that these stay from one stop to the next.

import { oncePerTrace } from '../../analysis/oncePerTrace.ts';
import { reasonCode } from '../../model/codes.ts';
import type { TaskIndex } from '../../model/trace/indexes.ts';
import type { Trace } from '../../model/trace/trace.ts';

/** With those that were below them on the stack. O(waits). */
export const stoppedCallsOf: (trace: Trace) => ReadonlySet<TaskIndex> = oncePerTrace(({ waits }) => {
  const calls = new Set<TaskIndex>();
  for (let wait = 0; wait < waits.count; wait++) if (waits.reason[wait] === reasonCode.debugger) calls.add(waits.task[wait]);
  return calls;
});
