// The one list of what still waits. The wait-for graph, and through it the hangs and long waits, read it, and so does "what is left".

import { functionCodes, outcomeCode, reasonCode } from '../../model/codes.ts';
import { IntegerColumn } from '../../model/columns/integerColumn.ts';
import type { TaskIndex, WaitIndex } from '../../model/trace/indexes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { reachesEnd } from '../traceEnd.ts';

interface UnfinishedCall {
  readonly task: TaskIndex;
  /** −1 if the call is running. */
  readonly wait: WaitIndex;
}

/**
 * Lists the calls that have started and not ended at a time, in the order of their tasks. A pending callback, such as that of a server,
 * counts only if it sleeps in `Atomics.wait`. They come one by one, because a program can leak millions of calls. O(tasks + later waits).
 * @param atNs - infinite for the end of the run, of which an earlier part of the run lists nothing
 */
export function* unfinishedCalls(trace: Trace, atNs: Nanoseconds): Iterable<UnfinishedCall> {
  const { tasks, waits } = trace;
  const isAtEnd = atNs === Number.POSITIVE_INFINITY;
  const isKnown = trace.threads.map((_, thread) => !isAtEnd || reachesEnd(trace, thread));
  for (const task of isAtEnd ? unfinishedAtEnd(trace) : unfinishedTasks(trace, atNs)) {
    if (!isKnown[tasks.thread[task]]) continue;
    const wait = waitAt(trace, task, atNs);
    const isCall = functionCodes.has(tasks.kind[task]) || (wait >= 0 && waits.reason[wait] === reasonCode['Atomics.wait']);
    if (isCall && (wait < 0 || !mayHaveEnded(trace, wait, atNs))) yield { task, wait };
  }
}

const unfinishedAtEnd = oncePerTrace((trace) => unfinishedTasks(trace, Number.POSITIVE_INFINITY));

function unfinishedTasks(trace: Trace, atNs: Nanoseconds): Uint32Array {
  const found = new IntegerColumn();
  // The top-level code of a worker counts as finished before its module runs, so it can wait without being pending.
  for (let task = 0; task < trace.tasks.count; task++)
    if (waitAt(trace, task, atNs) >= 0 || isPendingAt(trace, task, atNs)) found.push(task);
  return found.drain();
}

/** A longer chain of waits is presumed to be a cycle. */
const maxChain = 200;

/** Whether the record of its end can be in a gap before this time. A wait for a call lasts as long as that call waits. */
export function mayHaveEnded(trace: Trace, first: WaitIndex, atNs: Nanoseconds): boolean {
  const { waits, tasks, threads } = trace;
  const gap = threads[tasks.thread[waits.task[first]]].gaps.findLast(({ fromNs }) => fromNs < atNs);
  for (let wait = first, length = 0; gap !== undefined && gap.fromNs >= waits.startNs.at(wait) && length < maxChain; length++) {
    wait = waits.awaited[wait] < 0 ? -1 : waitAt(trace, waits.awaited[wait], atNs);
    if (wait < 0) return true;
  }
  return false;
}

function waitAt({ tasks, waits }: Trace, task: TaskIndex, atNs: Nanoseconds): WaitIndex {
  let wait = tasks.lastWait[task];
  while (wait >= 0 && waits.startNs.at(wait) > atNs) wait = waits.previous[wait];
  return wait < 0 || waits.endNs.at(wait) <= atNs ? -1 : wait;
}

function isPendingAt({ tasks }: Trace, task: TaskIndex, atNs: Nanoseconds): boolean {
  return (tasks.outcome[task] === outcomeCode.pending || tasks.settledNs.at(task) > atNs) && tasks.createdNs.at(task) <= atNs;
}
