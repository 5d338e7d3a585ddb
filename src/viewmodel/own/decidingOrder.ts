// Finds the calls behind the two events whose order decides a search, in the trace of its failing or its passing run.
//
//     [mark "First: readFile reads the file"] [callback of the file] [jobs of readFile, which `deposit` has called]
//
// The scheduler marks a callback just before it runs. The event belongs to the call that has started that callback or its jobs.

import { findAncestor } from '../../analysis/ancestors.ts';
import { blockOf, pointOfTask } from '../../analysis/blocks/blocks.ts';
import { type Effect, effectsOf } from '../../analysis/steps/effects.ts';
import { macrotaskOf } from '../../analysis/steps/queues.ts';
import type { RowSubject } from '../../layout/rows/rowLayout.ts';
import { orderMarks } from '../../model/schedule/report.ts';
import type { SliceIndex, TaskIndex } from '../../model/trace/indexes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { isUserCall, isUserTask } from '../../model/userCode.ts';

/** Further callers would push the passing order out of view. */
const maxCallers = 2;

/** Null if the trace has neither mark. A run can end before the second one. */
export function decidingOrderOf(trace: Trace): RowSubject | null {
  const notes = orderMarks.flatMap((prefix) => {
    const mark = effectsOf(trace).find(({ kind, text }) => kind === 'note' && text.startsWith(prefix));
    if (mark === undefined) return [];
    const block = callbackOf(trace, mark);
    const atNs = Math.max(mark.atNs, trace.slices.startNs.at(block) + 1);
    return [{ task: callBehind(trace, block), atNs, text: mark.text.slice(prefix.length), location: null }];
  });
  if (notes.length === 0) return null;
  return { kind: 'task', index: notes[0].task, notes, calls: notes.map(({ task }) => ({ name: '', tasks: withCallers(trace, task) })) };
}

/** The mark of a timer is within its callback, and that of I/O is a block of its own. */
function callbackOf(trace: Trace, { task, atNs }: Effect): SliceIndex {
  const { block } = pointOfTask(trace, task, atNs)!;
  return trace.slices.task[block] === task ? Math.max(block, blockOf(trace, block, 1)) : block;
}

/** The callback itself if no code of the user is known to have started it. */
function callBehind(trace: Trace, callback: SliceIndex): TaskIndex {
  const found: TaskIndex[] = [];
  for (let block = callback; block >= 0 && macrotaskOf(trace, block) === macrotaskOf(trace, callback); block = blockOf(trace, block, 1))
    found.push(findAncestor(trace, trace.slices.task[block], (task) => isUserTask(trace, task)));
  const known = found.filter((task) => task >= 0);
  return known.find((task) => isUserCall(trace, task)) ?? known[0] ?? trace.slices.task[callback];
}

function withCallers(trace: Trace, task: TaskIndex): readonly TaskIndex[] {
  const tasks = [task];
  while (tasks.length <= maxCallers) {
    const caller = findAncestor(trace, trace.tasks.parent[tasks.at(-1)!], (each) => isUserCall(trace, each));
    if (caller < 0) break;
    tasks.push(caller);
  }
  return tasks;
}
