// Tells the rows of one call from those of a call that ran beside it.

import { countBefore } from '../../../model/columns/binarySearch.ts';
import type { ValueIndex } from '../../../model/trace/values.ts';
import { activityOf, ancestorsOf, type Branch, branchesOf } from '../../values/callTree.ts';
import type { ValueLog } from '../../values/valueLog.ts';

/** So many writes or rows next to the one in question are compared with it. */
export const maxNeighbors = 512;

export interface Pair {
  readonly own: Branch;
  readonly other: Branch;
  /** Whether they are different requests or tests, or calls of the same async function. */
  readonly areRivals: boolean;
  /** The same, without functions that only leave callbacks behind. */
  readonly areAsync: boolean;
  /** Whether a row belongs to the first of the two. */
  isOwn(row: ValueIndex): boolean;
}

/** Null if both are steps of one chain, as the callbacks of `a.then(first).then(second)` are. */
export function pairOf(log: ValueLog, row: ValueIndex, otherRow: ValueIndex): Pair | null {
  const [own, other] = branchesOf(log, row, otherRow);
  const [activity, otherActivity] = [activityOf(log, row), activityOf(log, otherRow)];
  if (activity !== otherActivity && activity >= 0 && otherActivity >= 0)
    return { own, other, areRivals: true, areAsync: true, isOwn: (each) => activityOf(log, each) === activity };
  const isChain = own.frames.length > 0 && other.frames.length > 0 && !log.isStep(own.start);
  const functions = new Set(own.frames.map((frame) => log.functionOf(frame)));
  const shared = other.frames.map((frame) => log.functionOf(frame)).filter((each) => functions.has(each));
  if (isChain && shared.length === 0 && log.statementOf(own.start) === log.statementOf(other.start)) return null;
  const frames = new Set(own.frames);
  const isOwn = (each: ValueIndex): boolean => each > own.start && ancestorsOf(log, each).some((frame) => frames.has(frame));
  // A function that returns before its callbacks have run is as asynchronous as one that awaits.
  const hasReturned = other.frames.some((frame) => functions.has(log.functionOf(frame)) && log.frames.last[frame] < otherRow);
  const areAsync = shared.some(({ isAsync }) => isAsync);
  return { own, other, areRivals: hasReturned || areAsync, areAsync, isOwn };
}

/** The last row before `before` at which a call has evaluated the same expression as `model`; −1 if there is none nearby. */
export function counterpartOf(log: ValueLog, model: ValueIndex, before: ValueIndex, isOwn: (row: ValueIndex) => boolean): ValueIndex {
  const rows = log.rowsOfSpot(log.rows.spot[model]);
  const end = countBefore(rows.length, (each) => rows[each] < before);
  return rows.subarray(Math.max(0, end - maxNeighbors), end).findLast((row) => log.hasValue(row) && isOwn(row)) ?? -1;
}
