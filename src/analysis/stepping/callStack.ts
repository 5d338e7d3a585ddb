// The call stack of a position, beyond awaits, timers and callbacks.

import type { TaskIndex } from '../../model/trace/indexes.ts';
import type { ValueIndex } from '../../model/trace/values.ts';
import type { ValueLog } from '../values/valueLog.ts';
import { countUpTo } from './positions.ts';

export interface Caller {
  /** The last row of the caller before the call, or before it has scheduled the callback. */
  readonly row: ValueIndex;
  /** `call`: it is still on the thread's stack. `await`: the callee has waited since. */
  readonly link: 'call' | 'await' | 'callback';
}

/** How far the code that has scheduled a callback is searched: through tasks without values, and back through the rows of their callees. */
const maxCreators = 20;
const maxRowsBack = 10_000;

/** The innermost first. Each has a smaller row than the one before. */
export function* callersOf(log: ValueLog, position: ValueIndex): Generator<Caller> {
  const { rows, frames } = log;
  for (let row = position; ;) {
    const [first, calledAt] = [frames.first[rows.frame[row]], frames.calledAt[rows.frame[row]]];
    const link = calledAt < 0 ? 'callback' : rows.slice[first] === rows.slice[row] ? 'call' : 'await';
    row = calledAt < 0 ? rowOfCreation(log, rows.task[first]) : calledAt;
    if (row < 0 || row >= first || log.threadOf(row) !== log.threadOf(first)) return;
    yield { row, link };
  }
}

function rowOfCreation(log: ValueLog, created: TaskIndex): ValueIndex {
  const { parent, createEvent } = log.trace.tasks;
  for (let task = created, count = 0; parent[task] >= 0 && createEvent[task] >= 0 && count < maxCreators; task = parent[task], count++) {
    const row = rowInParent(log, task);
    if (row >= 0) return row;
  }
  return -1;
}

/** The last row of the call that was running when a task was created. */
function rowInParent(log: ValueLog, task: TaskIndex): ValueIndex {
  const [{ tasks, slices }, { rows, frames }] = [log.trace, log];
  const own = log.rowsOfThread(tasks.thread[task]);
  const end = countUpTo(own, log.rowBefore(tasks.createEvent[task]));
  const isOfParent = (each: ValueIndex): boolean => rows.task[each] === tasks.parent[task] && log.shapeOf(each) !== 'missed';
  const last = own.subarray(Math.max(0, end - maxRowsBack), end).findLast(isOfParent) ?? -1;
  const row = last >= 0 && log.spotOf(last).role === 'exit' ? frames.calledAt[rows.frame[last]] : last;
  return row < 0 || (rows.slice[row] >= 0 && slices.endNs.at(rows.slice[row]) < tasks.createdNs.at(task)) ? -1 : row;
}

/** The row whose place in the source stands for a caller: the call itself if it has a record, or else its statement. */
export function callSiteOf(log: ValueLog, { row }: Caller): ValueIndex {
  const next = log.next[row];
  return next >= 0 && log.spotOf(next).role === 'call' ? next : log.statementOf(row);
}
