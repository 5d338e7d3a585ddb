// Which call has led to which, also through timers and callbacks, and whether two rows belong to calls that ran side by side.

import { entryOf } from '../../model/entryOf.ts';
import type { SpanIndex } from '../../model/trace/indexes.ts';
import type { FrameIndex, ValueIndex } from '../../model/trace/values.ts';
import { topLevelName } from '../../model/userCode.ts';
import { ownerAt } from '../attribution/owners.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { rowThatScheduled } from './flows.ts';
import { scopeIndexOf } from './scopeIndex.ts';
import type { ValueLog } from './valueLog.ts';

const maxDepth = 200;
const maxScannedRows = 20_000;

const cachesOf = oncePerTrace((_: ValueLog) => ({
  callers: new Map<FrameIndex, ValueIndex>(),
  starts: new Map<FrameIndex, ValueIndex>(),
  /** By the spot of a function: the calls of each of its closures. */
  calls: new Map<number, ReadonlyMap<number, readonly ValueIndex[]>>(),
}));

function ownerOfTask({ trace, rows }: ValueLog, row: ValueIndex): SpanIndex {
  return ownerAt(trace, rows.task[row], rows.timeNs.at(row))?.span ?? -1;
}

/** The request or test for which a row was evaluated; −1 if unknown. A package can run its callback within the task of another. */
export function activityOf(log: ValueLog, row: ValueIndex): SpanIndex {
  for (let [at, depth] = [row, 0]; at >= 0 && log.rows.frame[at] >= 0 && depth < maxDepth; depth++) {
    const frame = log.rows.frame[at];
    const start = startedAt(log, frame);
    if (start !== callerOf(log, frame)) return ownerOfTask(log, start);
    at = log.frames.calledAt[frame];
  }
  return ownerOfTask(log, row);
}

/** The row that has made a call, or has scheduled it as a one-time callback for the same request; −1 if there is none. */
function callerOf(log: ValueLog, frame: FrameIndex): ValueIndex {
  const { frames, rows, trace } = log;
  if (frames.calledAt[frame] >= 0) return frames.calledAt[frame];
  return entryOf(cachesOf(log).callers, frame, () => {
    const first = frames.first[frame];
    const row = rowThatScheduled(log, log.functionOf(frame).isAsync ? trace.tasks.parent[rows.task[first]] : rows.task[first]);
    const isEarlier = row >= 0 && row < first && log.threadOf(row) === log.threadOf(first);
    return isEarlier && ownerOfTask(log, row) === ownerOfTask(log, first) ? row : -1;
  });
}

/**
 * The row to which a call belongs; −1 if there is none. That is its caller, unless it is a callback that has run for another call or
 * request than the one that has created its closure. It then belongs to that creation.
 */
export function startedAt(log: ValueLog, frame: FrameIndex): ValueIndex {
  return entryOf(cachesOf(log).starts, frame, () => {
    const [caller, first] = [callerOf(log, frame), log.frames.first[frame]];
    const scope = scopeIndexOf(log).startOf(log.frames.outerScope[frame]);
    if (scope < 0 || scope > first || log.functionOf(log.rows.frame[scope]).name === topLevelName) return caller;
    return belongsToCreator(log, frame, caller, log.rows.frame[scope]) ? creationOf(log, frame, scope) : caller;
  });
}

function belongsToCreator(log: ValueLog, frame: FrameIndex, caller: ValueIndex, creator: FrameIndex): boolean {
  const first = log.frames.first[frame];
  // The listener of a server is called again and again, and no call is a part of the code that has set it up.
  if (caller < 0) return callsOfClosure(log, frame) === 1;
  const callers = ancestorsOf(log, caller, callerOf);
  if (callers.includes(creator)) return false;
  const [own, others] = [ownerOfTask(log, log.frames.first[creator]), ownerOfTask(log, first)];
  if (own >= 0 && others >= 0) return own !== others;
  return callers.some((each) => log.functionOf(each) === log.functionOf(creator));
}

function callsOfClosure(log: ValueLog, frame: FrameIndex): number {
  const { rows, frames } = log;
  const spot = rows.spot[frames.first[frame]];
  const byScope = entryOf(cachesOf(log).calls, spot, () => Map.groupBy(log.rowsOfSpot(spot), (row) => frames.outerScope[rows.frame[row]]));
  return byScope.get(frames.outerScope[frame])?.length ?? 0;
}

/** The row of the function's expression after the start of its scope, or else the last row of its creator before the call. */
function creationOf(log: ValueLog, frame: FrameIndex, scope: ValueIndex): ValueIndex {
  const isRead = (row: ValueIndex): boolean => ['parameter', 'variable', 'field', 'import'].includes(log.spotOf(row).role);
  const isExpression = (row: ValueIndex): boolean =>
    log.shapeOf(row) === 'function' && !isRead(row) && log.spotOf(row).line === log.functionOf(frame).line;
  let at = scope;
  for (let count = 0; count < maxScannedRows && !isExpression(at) && log.next[at] >= 0 && log.next[at] < log.frames.first[frame]; count++)
    at = log.next[at];
  return at;
}

/** The calls that have led to one row and not to another one. */
export interface Branch {
  /** From the innermost. Empty if the row is in a call that has led to both. */
  readonly frames: readonly FrameIndex[];
  /** The row at which the outermost one was made or scheduled, and the last row of any of them. Without frames, both are the row. */
  readonly start: ValueIndex;
  readonly end: ValueIndex;
}

export function branchesOf(log: ValueLog, a: ValueIndex, b: ValueIndex): readonly [Branch, Branch] {
  const isSameCall = log.rows.frame[a] === log.rows.frame[b];
  const [one, other] = isSameCall ? [[], []] : [ancestorsOf(log, a), ancestorsOf(log, b)];
  const toBranch = (row: ValueIndex, own: readonly FrameIndex[], others: ReadonlySet<FrameIndex>): Branch => {
    const common = own.findIndex((frame) => others.has(frame));
    const frames = common < 0 ? own : own.slice(0, common);
    const root = frames.at(-1);
    if (root === undefined) return { frames, start: row, end: row };
    const scheduled = startedAt(log, root) === log.frames.calledAt[root] ? -1 : startedAt(log, root);
    return {
      frames,
      start: scheduled >= 0 ? scheduled : log.frames.first[root],
      end: Math.max(...frames.map((each) => log.frames.last[each])),
    };
  };
  return [toBranch(a, one, new Set(other)), toBranch(b, other, new Set(one))];
}

/** The call of a row, and those to which it belongs. */
export function ancestorsOf(log: ValueLog, row: ValueIndex, parentOf: typeof startedAt = startedAt): readonly FrameIndex[] {
  const found: FrameIndex[] = [];
  for (let at = row; at >= 0 && log.rows.frame[at] >= 0 && found.length < maxDepth; at = parentOf(log, log.rows.frame[at]))
    found.push(log.rows.frame[at]);
  return found;
}

/** The innermost call to which both rows belong; −1 if there is none, or if that is top-level code. */
export function commonCallOf(log: ValueLog, a: ValueIndex, b: ValueIndex): FrameIndex {
  const others = new Set(ancestorsOf(log, b));
  const call = ancestorsOf(log, a).find((frame) => others.has(frame));
  return call === undefined || log.functionOf(call).name === topLevelName ? -1 : call;
}

/** A row, and the row in each call to which it belongs that has led to it. The innermost is first. */
export function stackOf(log: ValueLog, row: ValueIndex): readonly ValueIndex[] {
  const callers = ancestorsOf(log, row).map((frame) => startedAt(log, frame));
  return [row, ...callers.filter((each) => each >= 0)];
}

/** Where the calls that have led to `row` stood when the earlier row `then` was evaluated; −1 if unknown. */
export function waitingAt(log: ValueLog, row: ValueIndex, then: ValueIndex): ValueIndex {
  const { frame, previous } = log.rows;
  let at = row;
  for (let count = 0; at > then && count < maxScannedRows; count++)
    at = log.frames.first[frame[at]] > then ? startedAt(log, frame[at]) : previous[at];
  return at > then ? -1 : at;
}

/** The statement that has started a branch: the innermost call whose promise is dropped, or else the outermost one. −1 if unknown. */
export function startOf(log: ValueLog, { frames, start }: Branch): ValueIndex {
  const callers = frames.map((frame) => log.frames.calledAt[frame]);
  const isDropped = (call: ValueIndex): boolean => call >= 0 && log.spotOf(call).use === 'dropped' && log.shapeOf(call) === 'promise';
  return callers.find((row) => isDropped(log.next[row] ?? -1)) ?? (log.isStep(start) ? (callers.at(-1) ?? -1) : start);
}
