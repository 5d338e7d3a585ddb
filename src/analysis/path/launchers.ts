// A launcher, such as npm or a test runner, has no user code. If it is stopped, the run was waiting for its child.

import type { ThreadIndex } from '../../model/trace/indexes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { isUserCall } from '../../model/userCode.ts';
import { blocksOf } from './blocks.ts';

/** Ctrl+C reaches all processes at once, so the child may end before its launcher handles the signal. */
const sameSignalNs = 5e8;

/** The innermost process that a launcher had started last and that still ran at `atNs`; otherwise `first`. O(tasks + threads). */
export function launchedBy(trace: Trace, first: ThreadIndex, atNs: Nanoseconds): ThreadIndex {
  const { threads, tasks } = trace;
  const lastChild = new Map<ThreadIndex, ThreadIndex>();
  for (const [thread, { creator, threadId, startNs, endNs }] of threads.entries())
    if (threadId === 0 && creator < thread && startNs < atNs && !(endNs < atNs - sameSignalNs)) lastChild.set(creator, thread);
  for (let task = 0; task < tasks.count && lastChild.has(first); task++)
    if (lastChild.has(tasks.thread[task]) && isUserCall(trace, task)) lastChild.delete(tasks.thread[task]);
  let thread = first;
  while (lastChild.has(thread)) thread = lastChild.get(thread)!;
  return thread;
}

/** When a thread last handled a signal; null if it never did. O(blocks). */
export function lastSignalOf(trace: Trace, thread: ThreadIndex): Nanoseconds | null {
  const { slices, tasks, strings } = trace;
  const block = blocksOf(trace)[thread].findLast((own) => strings[tasks.name[slices.task[own]]] === 'signal');
  return block === undefined ? null : slices.startNs.at(block);
}
