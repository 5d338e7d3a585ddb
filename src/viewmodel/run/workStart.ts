// Where the program's own work begins, after Node.js has started and loaded the modules.

import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { isUserCall } from '../../model/userCode.ts';

/** The first frame waits for this search. */
const maxTasks = 50_000;
/** Of the run. After the maximum, the work was probably synchronous top-level code, which looks like loading. */
const [minLoading, maxLoading] = [0.15, 0.97];

/** The creation of the first task of user code, if loading takes much of the run so far; otherwise 0. */
export function workStartOf(trace: Trace): Nanoseconds {
  const { durationNs } = trace.header;
  let startNs = Infinity;
  for (let task = 0; task < Math.min(trace.tasks.count, maxTasks); task++)
    if (isUserCall(trace, task)) startNs = Math.min(startNs, trace.tasks.createdNs.at(task));
  return startNs >= durationNs * minLoading && startNs <= durationNs * maxLoading ? startNs : 0;
}
