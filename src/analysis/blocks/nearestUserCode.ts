// Finds a line for something that is recorded without one, such as a send or a request to the thread pool.

import { countBefore } from '../../model/columns/binarySearch.ts';
import type { TaskIndex } from '../../model/trace/indexes.ts';
import { type SourceLocation, sourceLocation } from '../../model/trace/sourceLocation.ts';
import { waitsOf } from '../../model/trace/taskHistory.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';

export interface UserCode {
  /** Of the function; empty if unknown. */
  readonly name: string;
  readonly location: SourceLocation | null;
}

const maxAncestors = 16;

/** The next `await` of the task that ran at `atNs`, or else its definition. Without either, the same for the task that created it. */
export function nearestUserCode(trace: Trace, running: TaskIndex, atNs: Nanoseconds): UserCode {
  const { tasks, waits, strings } = trace;
  for (let task = running, sinceNs = atNs, depth = 0; task >= 0 && depth < maxAncestors; task = tasks.parent[task], depth++) {
    const own = waitsOf(trace, task);
    const next = own[countBefore(own.length, (at) => waits.startNs.at(own[at]) < sinceNs)];
    const location = sourceLocation(trace, waits.source[next] || tasks.source[task]);
    if (location !== null) return { name: strings[tasks.name[task]], location };
    sinceNs = tasks.createdNs.at(task);
  }
  return { name: '', location: null };
}
