// Where the program's own work begins, after Node.js has started and loaded the modules.

import type { TaskIndex } from '../../model/indexes.ts';
import type { Trace } from '../../model/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { taskKinds } from '../../model/vocabulary.ts';

/** The first frame waits for this search. */
const maxTasks = 50_000;
/** Of the run. After the maximum, the work was probably synchronous top-level code, which looks like loading. */
const [minLoading, maxLoading] = [0.5, 0.97];

/** The earliest task with a location in user code; −1 if there is none. */
export function firstUserTask({ tasks }: Trace): TaskIndex {
  let first = -1;
  for (let task = 0; task < Math.min(tasks.count, maxTasks); task++) {
    if (tasks.source[task] === 0 || taskKinds[tasks.kind[task]] === 'root') continue;
    if (first < 0 || tasks.createdNs.at(task) < tasks.createdNs.at(first)) first = task;
  }
  return first;
}

/** 0 unless loading takes most of a finished run. */
export function workStartOf(trace: Trace): Nanoseconds {
  const { ended, durationNs } = trace.header;
  const first = ended === null ? -1 : firstUserTask(trace);
  const startNs = first < 0 ? 0 : trace.tasks.createdNs.at(first);
  return startNs >= durationNs * minLoading && startNs <= durationNs * maxLoading ? startNs : 0;
}
