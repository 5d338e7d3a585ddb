// Finds the call of `watch` in user code for which a library has created a file watcher.

import { countBefore } from '../../model/columns/binarySearch.ts';
import type { SourceIndex, TaskIndex } from '../../model/trace/indexes.ts';
import { waitsOf } from '../../model/trace/taskHistory.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { observationsOf } from '../observations.ts';
import { oncePerTrace } from '../oncePerTrace.ts';

const maxAncestors = 64;

const callsByTask = oncePerTrace((trace) => Map.groupBy(observationsOf(trace, 'watchRequested'), (row) => row.task));

/** The call that started the work that led to `task`; 0 if there is none. */
export function watchCallBehind(trace: Trace, task: TaskIndex): SourceIndex {
  const { parent, createdNs } = trace.tasks;
  for (let child = task, step = 0; step < maxAncestors && parent[child] >= 0; child = parent[child], step++) {
    const source = nextCallInSlice(trace, parent[child], createdNs.at(child));
    if (source !== 0) return source;
  }
  return 0;
}

function nextCallInSlice(trace: Trace, task: TaskIndex, fromNs: Nanoseconds): SourceIndex {
  const calls = callsByTask(trace).get(task) ?? [];
  const call = calls[countBefore(calls.length, (at) => calls[at].timeNs < fromNs)];
  if (call === undefined) return 0;
  const waits = waitsOf(trace, task);
  const resumesUntil = (ns: Nanoseconds): number => countBefore(waits.length, (at) => trace.waits.endNs.at(waits[at]) <= ns);
  return resumesUntil(fromNs) === resumesUntil(call.timeNs) ? call.source : 0;
}
