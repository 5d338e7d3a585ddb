// Finds a line for something that is recorded without one, such as a send or a request to the thread pool.

import { taskCode } from '../../model/codes.ts';
import { countBefore } from '../../model/columns/binarySearch.ts';
import type { TaskIndex } from '../../model/trace/indexes.ts';
import { type SourceLocation, sourceLocation } from '../../model/trace/sourceLocation.ts';
import { waitsOf } from '../../model/trace/taskHistory.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { isUserSource } from '../../model/userCode.ts';
import { findAncestor } from '../ancestors.ts';
import { moduleBlocksOf } from '../blocks/writtenCalls.ts';

export interface UserCode {
  /** Of the function; empty if unknown. */
  readonly name: string;
  readonly location: SourceLocation | null;
}

/** The next `await` of the task that ran at `atNs`, or else its definition. Without either, the same for the task that created it. */
export function nearestUserCode(trace: Trace, running: TaskIndex, atNs: Nanoseconds): UserCode {
  const { tasks, waits, strings } = trace;
  let [sinceNs, source] = [atNs, 0];
  const task = findAncestor(trace, running, (at) => {
    const own = waitsOf(trace, at);
    source = waits.source[own[countBefore(own.length, (each) => waits.startNs.at(own[each]) < sinceNs)]] || tasks.source[at];
    if (!startsModule(trace, at)) sinceNs = tasks.createdNs.at(at);
    return source !== 0 && (!trace.header.isDeep || isUserSource(trace, source));
  });
  return task < 0 ? { name: '', location: null } : { name: strings[tasks.name[task]], location: sourceLocation(trace, source) };
}

/** A module that follows the top-level `await` of another one starts in a reaction. Its own waits belong to the top-level code. */
function startsModule(trace: Trace, task: TaskIndex): boolean {
  return trace.tasks.kind[task] === taskCode.promise && moduleBlocksOf(trace).has(trace.tasks.lastSlice[task]);
}
