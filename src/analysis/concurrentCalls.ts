// Whether a run had concurrency in the user's code at all.

import { coroutineCodes } from '../model/codes.ts';
import { entryOf } from '../model/entryOf.ts';
import type { TaskIndex, ThreadIndex } from '../model/trace/indexes.ts';
import type { Trace } from '../model/trace/trace.ts';
import { isUserCall } from '../model/userCode.ts';
import { descendsFrom } from './ancestors.ts';

/** Whether an async function was called while another one was pending in its thread, and was not its caller. O(tasks). */
export function hasConcurrentCalls(trace: Trace): boolean {
  const { count, kind, thread, createdNs, settledNs } = trace.tasks;
  // Until the answer is known, each pending call has started the next one.
  const callers = new Map<ThreadIndex, TaskIndex[]>();
  for (let task = 0; task < count; task++) {
    if (!coroutineCodes.has(kind[task]) || !isUserCall(trace, task)) continue;
    const pending = entryOf(callers, thread[task], () => []);
    while (pending.length > 0 && settledNs.at(pending.at(-1)!) <= createdNs.at(task)) pending.pop();
    if (pending.length > 0 && !descendsFrom(trace, task, pending.at(-1)!)) return true;
    pending.push(task);
  }
  return false;
}
