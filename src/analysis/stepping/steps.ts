// Step Over, Step Into, Step Out and Step Back. Each returns the next position, or −1 if the recording has none.

import type { ValueIndex } from '../../model/trace/values.ts';
import type { ValueLog } from '../values/valueLog.ts';
import { callersOf } from './callStack.ts';
import { isStop, rowsBeyond, stopInCall, stopInThread } from './positions.ts';

/** Stays in its call, whatever else runs during an `await`. */
export function stepOver(log: ValueLog, from: ValueIndex): ValueIndex {
  return log.spotOf(from).role === 'exit' ? stepOut(log, from) : stopInCall(log, from, 1);
}

/** To the innermost caller that continues after the end of this call, or else to what the thread runs next. */
export function stepOut(log: ValueLog, from: ValueIndex): ValueIndex {
  const end = lastInCall(log, from, Infinity);
  if (log.spotOf(end).role !== 'exit') return -1;
  for (const { row } of callersOf(log, from)) {
    const stop = stopInCall(log, lastInCall(log, row, end), 1);
    if (stop >= 0) return stop;
  }
  return stopInThread(log, end, 1);
}

export function stepInto(log: ValueLog, from: ValueIndex): ValueIndex {
  const over = stepOver(log, from);
  // The statement of the caller can make further calls.
  if (log.spotOf(from).role === 'exit') return callersOf(log, from).next().value?.link === 'call' ? afterReturn(log, from) : over;
  return firstCallee(log, from, from) ?? over;
}

/** From the first statement of a call, to the statement that has made or scheduled it. */
export function stepBack(log: ValueLog, from: ValueIndex): ValueIndex {
  // From within a statement, its own start would look like no step at all.
  const start = isStop(log, from) ? from : stopInCall(log, from, -1);
  const stop = start < 0 ? -1 : stopInCall(log, start, -1);
  if (stop >= 0) return stop;
  for (const { row } of callersOf(log, from)) {
    const outer = isStop(log, row) ? row : stopInCall(log, row, -1);
    if (outer >= 0) return outer;
  }
  return stopInThread(log, from, -1);
}

function afterReturn(log: ValueLog, exit: ValueIndex): ValueIndex {
  return firstCallee(log, lastInCall(log, log.frames.calledAt[log.rows.frame[exit]], exit), exit) ?? stepOut(log, exit);
}

/** The first stop after `after` in a call that the rest of a statement makes, or in a generator that it resumes. */
function firstCallee(log: ValueLog, start: ValueIndex, after: ValueIndex): ValueIndex | undefined {
  const { rows, frames } = log;
  for (let row = start; row >= 0 && (row === start || !isStop(log, row)); row = log.next[row]) {
    const [next] = rowsBeyond(log, log.rowsOfThread(log.threadOf(row)), Math.max(row, after), 1);
    const { use } = log.spotOf(row);
    if (next === undefined || next === log.next[row] || use === 'awaited' || use === 'yielded') continue;
    if (frames.calledAt[rows.frame[next]] !== row && rows.slice[next] !== rows.slice[row]) continue;
    const stop = isStop(log, next) ? next : stopInCall(log, next, 1);
    if (stop >= 0) return stop;
  }
  return undefined;
}

function lastInCall({ next }: ValueLog, from: ValueIndex, limit: ValueIndex): ValueIndex {
  let row = from;
  while (next[row] >= 0 && next[row] <= limit) row = next[row];
  return row;
}
