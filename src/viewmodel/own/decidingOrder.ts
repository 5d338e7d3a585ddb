// Finds the calls behind the two events whose order decides a search, in the trace of its failing or its passing run.
//
//     [deposit calls readFile: mark "start of the first event"] … [mark "First: readFile reads the file"] [callback of the file]
//
// The scheduler marks a callback just before it runs. The event belongs to the call that this callback runs or resumes, or else to the
// call that has started its operation. A command of a database belongs to the step that gets its answer, because it was written earlier.

import { findAncestor } from '../../analysis/ancestors.ts';
import { callsOf } from '../../analysis/attribution/commandCalls.ts';
import { commandsOf, sentAt, threadOf } from '../../analysis/attribution/commandFacts.ts';
import { blockOf, pointOfTask } from '../../analysis/blocks/blocks.ts';
import { lineOfCommand, statementName } from '../../analysis/databases/describeCommands.ts';
import { type Effect, effectsOf } from '../../analysis/steps/effects.ts';
import { macrotaskOf } from '../../analysis/steps/queues.ts';
import type { RowSubject } from '../../layout/rows/rowLayout.ts';
import { commandMarks, orderMarks, startMarks } from '../../model/schedule/report.ts';
import type { Command } from '../../model/trace/commands.ts';
import type { SliceIndex, TaskIndex } from '../../model/trace/indexes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { isUserCall, isUserTask } from '../../model/userCode.ts';

/** Further callers would push the passing order out of view. */
const maxCallers = 2;

/** Null if the trace has neither mark. A run can end before the second one. */
export function decidingOrderOf(trace: Trace): RowSubject | null {
  const notes = orderMarks.flatMap((prefix, at) => {
    const mark = findMark(trace, prefix);
    if (mark === undefined) return [];
    const command = markedCommand(trace, at);
    const call = command && callsOf(trace).byCommand.get(command);
    if (command !== undefined && call !== undefined) {
      const resumedNs = call.wait < 0 ? Number.NaN : trace.waits.endNs.at(call.wait) + 1;
      return [
        { task: call.task, atNs: resumedNs || mark.atNs, text: statementName(trace, command), location: lineOfCommand(trace, command) },
      ];
    }
    const block = callbackOf(trace, mark);
    const atNs = Math.max(mark.atNs, trace.slices.startNs.at(block) + 1);
    const starter = findMark(trace, startMarks[at])?.task ?? trace.slices.task[block];
    const calls = [
      trace.slices.task[userBlocksOf(trace, block)[0]] ?? -1,
      findAncestor(trace, starter, (task) => isUserTask(trace, task)),
      starter,
    ];
    return [{ task: calls.find((call) => call >= 0)!, atNs, text: mark.text.slice(prefix.length), location: null }];
  });
  if (notes.length === 0) return null;
  const calls = notes.map(({ task }) => ({ name: '', tasks: withCallers(trace, task) }));
  const others = new Set([findCallOfMissingEvent(trace), findFailedCall(trace, notes[0].atNs)].filter((task) => task !== undefined));
  const withoutLane = [...others].filter((task) => !calls.some(({ tasks }) => tasks.includes(task)));
  return { kind: 'task', index: notes[0].task, notes, calls: [...calls, ...withoutLane.map((task) => ({ name: '', tasks: [task] }))] };
}

/** If the run has ended before the second event: the call that has started its operation. */
function findCallOfMissingEvent(trace: Trace): TaskIndex | undefined {
  const start = findMark(trace, orderMarks[1]) === undefined ? findMark(trace, startMarks[1]) : undefined;
  const call = start === undefined ? -1 : findAncestor(trace, start.task, (task) => isUserTask(trace, task));
  return call < 0 ? undefined : call;
}

/** Of a run that has failed: the first call that has thrown since that time. */
function findFailedCall(trace: Trace, fromNs: number): TaskIndex | undefined {
  if (trace.header.ended?.code === 0) return undefined;
  return effectsOf(trace).find(({ kind, atNs }) => kind === 'reject' && atNs >= fromNs)?.task;
}

/** The blocks of the user's code that the callback of the first or the second event has run. Empty if the trace lacks that event. */
export function resumedBlocksOf(trace: Trace, event: number): readonly SliceIndex[] {
  const mark = findMark(trace, orderMarks[event]);
  return mark === undefined ? [] : userBlocksOf(trace, callbackOf(trace, mark));
}

/** The command that is the first or the second event. Undefined if the event is something else, such as a write of different commands. */
export function markedCommand(trace: Trace, event: number): Command | undefined {
  const written = findMark(trace, commandMarks[event]);
  if (written === undefined) return undefined;
  const thread = trace.tasks.thread[written.task];
  const command = commandsOf(trace).findLast((each) => threadOf(trace, each) === thread && sentAt(trace, each) <= written.atNs);
  const isNamed = command !== undefined && findMark(trace, orderMarks[event])?.text === orderMarks[event] + statementName(trace, command);
  return isNamed ? command : undefined;
}

/** The mark of a timer is within its callback, and that of I/O is a block of its own. */
function callbackOf(trace: Trace, { task, atNs }: Effect): SliceIndex {
  const { block } = pointOfTask(trace, task, atNs)!;
  return trace.slices.task[block] === task ? Math.max(block, blockOf(trace, block, 1)) : block;
}

function findMark(trace: Trace, prefix: string): Effect | undefined {
  return effectsOf(trace).find(({ kind, text }) => kind === 'note' && text.startsWith(prefix));
}

/** The blocks of the user's code among a callback and its jobs. */
function userBlocksOf(trace: Trace, callback: SliceIndex): readonly SliceIndex[] {
  const blocks: SliceIndex[] = [];
  for (let block = callback; block >= 0 && macrotaskOf(trace, block) === macrotaskOf(trace, callback); block = blockOf(trace, block, 1))
    if (isUserTask(trace, trace.slices.task[block])) blocks.push(block);
  return blocks;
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
