// Self time: the time that a task runs, without the tasks nested in it.

import type { WaitIndex } from '../../model/trace/indexes.ts';
import { runOf } from '../../model/trace/runs.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { unheldTime } from './heldTime.ts';

/** Self time by task. In each thread, self times add up to the length of the slices at depth 0. O(slices). */
export function selfTimes({ threads, tasks, slices }: Trace): Float64Array {
  const own = new Float64Array(tasks.count);
  const stacks = threads.map((): number[] => []);
  for (let slice = 0; slice < slices.count; slice++) {
    const task = slices.task[slice];
    const depth = slices.depth[slice];
    const stack = stacks[tasks.thread[task]];
    const lengthNs = slices.endNs.at(slice) - slices.startNs.at(slice);
    own[task] += lengthNs;
    if (depth > 0) own[stack[depth - 1]] -= lengthNs;
    stack[depth] = task;
  }
  return own;
}

/** Length of a wait, without the stops of its thread in a debugger. An open wait lasts until the end of the trace. */
export function waitLength(trace: Trace, wait: WaitIndex): Nanoseconds {
  return timeUntilEnd(trace, wait, trace.waits.startNs.at(wait));
}

/** The part of {@link waitLength} from a moment on. */
export function timeUntilEnd(trace: Trace, wait: WaitIndex, fromNs: Nanoseconds): Nanoseconds {
  const { waits, tasks } = trace;
  const thread = tasks.thread[waits.task[wait]];
  const end = waits.endNs.at(wait);
  return unheldTime(trace, thread, fromNs, Number.isNaN(end) ? runOf(trace, thread).durationNs : end);
}
