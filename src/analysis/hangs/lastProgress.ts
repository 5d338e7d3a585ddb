// Finds out until when a thread made progress, apart from the functions that were still pending at its end.

import type { TaskIndex } from '../../model/trace/indexes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { codeOf, outcomes, taskCodesOf } from '../../model/vocabulary.ts';

const pendingOutcome = codeOf(outcomes, 'pending');
const functionCodes = taskCodesOf('function');
const callbackCodes = taskCodesOf('callback');

/** O(tasks). By thread: when a function or callback last ran after a wait, unless a pending function started it. Until then, the program was not stuck. */
export function lastProgress(trace: Trace): readonly Nanoseconds[] {
  const { tasks, slices, threads } = trace;
  const progress = threads.map(() => 0);
  /** By task: 1 if it is a pending function or was started by one, 2 if not, 0 if not determined yet. */
  const states = new Uint8Array(tasks.count);
  for (let task = 0; task < tasks.count; task++) {
    const kind = tasks.kind[task];
    const isCounted = functionCodes.has(kind) || (callbackCodes.has(kind) && tasks.parent[task] >= 0);
    const hasWaited = tasks.lastWait[task] >= 0;
    const slice = tasks.lastSlice[task];
    if (!isCounted || !hasWaited || slice < 0 || stateOf(tasks, task, states) === 1) continue;
    progress[tasks.thread[task]] = Math.max(progress[tasks.thread[task]], slices.endNs.at(slice));
  }
  return progress;
}

/** Amortized O(1). */
function stateOf({ kind, outcome, parent }: Trace['tasks'], task: TaskIndex, states: Uint8Array): number {
  const path: number[] = [];
  let at = task;
  while (at >= 0 && states[at] === 0 && !(outcome[at] === pendingOutcome && functionCodes.has(kind[at]))) {
    states[at] = 2;
    path.push(at);
    at = parent[at];
  }
  const state = at < 0 ? 2 : states[at] || 1;
  for (const each of path) states[each] = state;
  return state;
}
