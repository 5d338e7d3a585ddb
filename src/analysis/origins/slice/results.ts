// Follows the result of a call or an `await` into the function that has returned it, or else to the inputs of the call.

import { taskCode } from '../../../model/codes.ts';
import { countBefore } from '../../../model/columns/binarySearch.ts';
import type { FrameIndex, ValueIndex } from '../../../model/trace/values.ts';
import { waitBefore } from '../../blocks/blocks.ts';
import { startedAt } from '../../values/callTree.ts';
import type { ValueLog } from '../../values/valueLog.ts';
import { writersOf } from '../../values/writers.ts';
import { followAwait, followMemberOf, soughtMember } from './arrivals.ts';
import { followResponse } from './messages.ts';
import { callsDirectly, inputsOf, isInstance, isService } from './operands.ts';
import { followEffects, followEqual, followKey } from './outside.ts';
import { followElement } from './reads.ts';
import type { Criterion, Slicer } from './slicer.ts';

export const maxCallbacks = 50;

/** An object is the same wherever it appears, so it has come from where the user's code has first seen it. */
export function followObject(log: ValueLog, row: ValueIndex, slicer: Slicer): boolean {
  const rows = log.rowsOfObject(log.objectOf(row));
  if (rows.length === 0 || rows[0] >= row || log.shapeOf(row) === 'function') return false;
  slicer.handover({ use: row, origin: rows[0] });
  slicer.copy(rows[0]);
  return true;
}

/** The calls that an expression has made itself, without those of its operands. */
function calleesOf(log: ValueLog, row: ValueIndex): readonly FrameIndex[] {
  const operands = log.operandsOf(row);
  const starts = operands.length === 0 ? [log.rows.previous[row]] : log.outermost(operands);
  return starts.flatMap((start) => Array.from(log.calleesAfter(start).subarray(-maxCallbacks)));
}

/** Also for a getter. */
export function followResult(log: ValueLog, row: ValueIndex, slicer: Slicer): boolean {
  const returned = log.resultOf(log.calleesAfter(log.rows.previous[row]).at(-1) ?? -1);
  if (!log.isSame(returned, row) || missedCallBefore(log, row) >= 0) return false;
  const { key, name } = log.spotOf(row);
  const isDirect = callsDirectly(log, key || name.replace(/\(…?\)$/, ''), log.rows.frame[returned]);
  addClosure(log, row, log.rows.frame[returned], slicer);
  slicer[isDirect ? 'copy' : 'presume'](returned, 'returned');
  return true;
}

/** For a call of a closure that another call has created. */
export function addClosure(log: ValueLog, call: ValueIndex, callee: FrameIndex, slicer: Slicer): void {
  const origin = startedAt(log, callee);
  if (origin >= 0 && origin !== log.frames.calledAt[callee]) slicer.handover({ use: call, origin });
}

/** A call that was over its budget, and has started after the last value before this row; −1 if there is none. */
function missedCallBefore(log: ValueLog, row: ValueIndex): ValueIndex {
  const own = log.rowsOfThread(log.threadOf(row));
  let found = -1;
  for (let each = countBefore(own.length, (index) => own[index] < row) - 1; log.shapeOf(own[each]) === 'missed'; each--)
    if (log.spotOf(own[each]).role === 'enter') found = own[each];
  return found;
}

export function followCall(log: ValueLog, { row }: Criterion, slicer: Slicer): void {
  const holder = log.operandAt(row, log.spotOf(row).holder);
  if (/^(?:array|set|map)$/.test(log.shapeOf(holder)) && /^(?:shift|pop|at|find|findLast)$/.test(log.spotOf(row).key))
    if (followElement(log, row, log.objectOf(holder), slicer)) return;
  // The result of a callback can be that of the call by chance, as in `names.map(f).join()`.
  const hasCallback = log.operandsOf(row).some((each) => log.shapeOf(each) === 'function' && log.spotOf(each).use === 'argument');
  if (followResult(log, row, slicer)) {
    for (const each of hasCallback ? inputsOf(log, row) : []) slicer.depend(each, 'data');
    return;
  }
  const [callees, missed] = [calleesOf(log, row), missedCallBefore(log, row)];
  const isPromise = log.shapeOf(row) === 'promise';
  const inputs = inputsOf(log, row);
  if (missed >= 0 && callees.length === 0) slicer.step({ type: 'hot', kind: 'unknown', from: row, change: null, doubt: missed });
  else if (!isPromise && log.spotOf(row).use !== 'awaited' && !log.previewOf(row).startsWith('[Promise')) {
    const isMinor = log.spotOf(row).use === 'dropped' || inputs.every((each) => log.objectOf(each) === 0 || isService(log, each));
    slicer.step({
      type: 'result',
      kind: isInstance(log, row) && callees.length === 0 && inputs.length > 0 ? 'outside' : 'result',
      from: row,
      isMinor,
    });
  }
  if (!isPromise && callees.length === 0 && missed < 0) followState(log, row, row, slicer);
  followObject(log, row, slicer);
  // The `await` leads into an async function of the user, and from there to those arguments that matter.
  if (isPromise && callees.length === 1 && log.functionOf(callees[0]).isAsync) return;
  // Nothing uses the result of an executor.
  if (isPromise && log.spotOf(row).name.startsWith('new ')) return;
  for (const each of inputs)
    slicer.depend(each, 'data', isService(log, each) || (isInstance(log, each) && isInstance(log, row)) ? { asOf: -1 } : {});
  for (const [rank, frame] of callees.entries()) {
    addClosure(log, row, frame, slicer);
    slicer.depend(log.resultOf(frame), 'data', { rank });
  }
}

/** A method of a package answers from the state of its object, and a function from what its first argument names. */
function followState(log: ValueLog, call: ValueIndex, until: ValueIndex, slicer: Slicer): void {
  const { holder, keySpot } = log.spotOf(call);
  const receiver = log.operandAt(call, holder);
  const hasState = receiver >= 0 && isService(log, receiver) && log.spotOf(receiver).role !== 'this';
  if (hasState) followEffects(log, receiver, until, log.operandAt(call, keySpot), slicer);
  // The receiver can also be a module, as in `fs.readFileSync(path)`.
  if (!hasState || log.objectOf(log.operandAt(call, keySpot)) === 0) followKey(log, call, until, slicer);
}

export function followAwaited(log: ValueLog, whole: Criterion, slicer: Slicer): void {
  const awaited = log.operandAt(whole.row, log.spotOf(whole.row).index - 1);
  if (log.isSame(awaited, whole.row)) return slicer.copy(awaited);
  const index = soughtMember(log, whole);
  if (index < 0) return followPromise(log, whole, awaited, followAwait(log, whole, slicer), slicer);
  // In `const [a, b] = await Promise.all([…])`, only one member matters.
  const { row } = whole.sought!;
  const criterion = { ...whole, row, subject: row };
  const ofMember: Slicer = { ...slicer, copy: (each) => slicer.depend(each, 'same', { subject: row, asOf: row, sought: null }) };
  const list = log.objectOf(log.operandAt(awaited, log.spotOf(awaited).keySpot));
  const promise = list === 0 ? -1 : (writersOf(log).lastChange({ owner: list, key: `.${index}` }, awaited)?.value ?? -1);
  followPromise(log, criterion, promise, followMemberOf(log, whole.row, index, criterion, ofMember), ofMember);
  if (promise < 0) slicer.depend(awaited, 'data', { asOf: -1, rank: 4 });
}

/** For the result of a `yield` in a coroutine, which is the first row of its turn. @returns whether its origin is known */
export function followYield(log: ValueLog, criterion: Criterion, slicer: Slicer): boolean {
  const { row } = criterion;
  const { rows, trace } = log;
  const { tasks, events, waits } = trace;
  const [task, slice] = [rows.task[row], rows.slice[row]];
  if (tasks.kind[task] !== taskCode.generator || slice < 0 || rows.slice[rows.previous[row]] === slice) return false;
  const waker = events.task[waits.wokenBy[waitBefore(trace, slice)]];
  // Any other generator has only had its turn before this one.
  const mayHaveAnswered = tasks.kind[waker] !== taskCode.generator || tasks.parent[waker] === task;
  return (mayHaveAnswered && followAwait(log, criterion, slicer)) || followObject(log, row, slicer) || followEqual(log, row, slicer);
}

/** `isKnown`: whether its waker has told where the value has come from. */
function followPromise(log: ValueLog, criterion: Criterion, promise: ValueIndex, isKnown: boolean, slicer: Slicer): void {
  // A promise has its first row where it has come out of a package.
  const call = log.rowsOfObject(log.objectOf(promise))[0] ?? promise;
  const { row } = criterion;
  if (!isKnown && call >= 0 && !followResponse(log, criterion, log.rows.previous[call], slicer)) {
    const isFollowed = followObject(log, row, slicer) || followEqual(log, row, slicer);
    const isMinor = isFollowed || log.spotOf(call).name.endsWith('()');
    slicer.step({ type: 'result', kind: 'outside', from: call, isMinor });
    followState(log, call, row, slicer);
  }
  slicer.depend(promise, 'same', { asOf: -1, rank: isKnown ? 12 : 0 });
}
