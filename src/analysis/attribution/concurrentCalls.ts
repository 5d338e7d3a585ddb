// Whether a run had concurrency in the user's code at all.

import { reasonCode } from '../../model/codes.ts';
import type { ThreadIndex } from '../../model/trace/indexes.ts';
import { aggregateOfWait } from '../../model/trace/taskHistory.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { isUserTask } from '../../model/userCode.ts';
import { endOfWait } from './libraryWaits.ts';

/** Whether two calls of one thread have waited at the same time, and neither of them for another call. O(waits). */
export function hasConcurrentCalls(trace: Trace): boolean {
  const { count, task, reason, awaited, startNs } = trace.waits;
  const lastEnds = new Map<ThreadIndex, Nanoseconds>();
  for (let wait = 0; wait < count; wait++) {
    const isForOperation = reason[wait] === reasonCode.await && awaited[wait] < 0 && aggregateOfWait(trace, wait) < 0;
    if (!isForOperation || !isUserTask(trace, task[wait])) continue;

    const thread = trace.tasks.thread[task[wait]];
    if (startNs.at(wait) < (lastEnds.get(thread) ?? 0)) return true;
    lastEnds.set(thread, endOfWait(trace, wait));
  }
  return false;
}
