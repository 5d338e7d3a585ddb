// Finds lost updates and stale checks in the values that `--variables` has recorded.
//
// The files of this folder share these terms:
//
// - A *row* is one recorded value, and a *spot* is the expression in the source that produced it. Rows are numbered in the order of time.
// - A *place* is a variable, or one field of one object.
// - An *overlap* is two successive writes of a place by concurrent calls. `other` is the earlier write, and `own` the later one.
// - A read is *stale* if it comes before `other`, and *fresh* if it comes after it.
// - A *guard* is a condition that a call had to pass to reach a row.
//
//     deposit(1)               deposit(2)
//     reads balance: 0
//                              reads balance: 0        `read`, which is stale
//     writes balance: 1                                `other`
//                              writes balance: 2       `own`
//
// overlaps.ts finds the two writes. readers.ts confirms that `deposit(2)` read the balance, and evidence.ts follows `own` back to that
// read. The value 2 was computed from the stale read, so lostUpdates.ts reports a lost update. If the read had only fed a guard, retest.ts
// would evaluate that guard with the value 1. A different result would prove a stale check.
//
// The search follows the values themselves, so the names of variables, helpers and files don't matter.

import { functionCodes } from '../../../model/codes.ts';
import { countBefore } from '../../../model/columns/binarySearch.ts';
import { lastWaitEndedBy } from '../../../model/trace/taskHistory.ts';
import type { ValueIndex } from '../../../model/trace/values.ts';
import { noteLimit } from '../../cutSearches.ts';
import { branchesOf, stackOf } from '../../values/callTree.ts';
import { hasMissedCalls } from '../../values/missedCalls.ts';
import type { ValueLog } from '../../values/valueLog.ts';
import { writersOf } from '../../values/writers.ts';
import type { AnomalyType } from '../anomalies/anomaly.ts';
import { maxNeighbors } from '../anomalies/rivals.ts';
import { Evidence, guardsOf } from './evidence.ts';
import { proveLoss } from './lostUpdates.ts';
import { findWritePairs, hasAwaitedRival, isOwnRow, type Overlap, overlapOf, overlapWithStarter } from './overlaps.ts';
import { Readers } from './readers.ts';
import { termAt, wouldDecideOtherwise } from './retest.ts';

interface Proof {
  readonly type: Extract<AnomalyType, 'lostUpdate' | 'staleCheck' | 'overwritten'>;
  readonly read: ValueIndex;
  readonly mayBeIntended?: boolean;
  /** Whether the values show that a stale check did harm. */
  readonly isHarmful?: boolean;
}

export type ValueRace = Overlap & Proof;

/** The search takes linear time in the number of writes. */
export function* findValueRaces(log: ValueLog): Generator<ValueRace, void> {
  if (hasMissedCalls(log))
    noteLimit(log.trace, 'Async functions of packages ran too often to have all their values recorded, so a race in them can be missing.');
  const evidence = new Evidence(log);
  const readers = new Readers(log);
  for (const pair of findWritePairs(log)) {
    const branches = branchesOf(log, pair.end, pair.other.row);
    const race =
      proveBetweenCalls(evidence, readers, overlapOf(pair, branches)) ??
      proveAgainstStarter(evidence, readers, overlapWithStarter(log, pair, branches));
    if (race !== undefined) yield race;
  }
}

function proveBetweenCalls(evidence: Evidence, readers: Readers, overlap: Overlap | undefined): ValueRace | undefined {
  if (overlap === undefined) return undefined;
  let proof = proveUndeclared(evidence.log, overlap);
  if (proof === undefined && readers.hasRead(overlap)) proof = proveFromReads(evidence, overlap);
  return proof && { ...overlap, ...proof };
}

function proveAgainstStarter(evidence: Evidence, readers: Readers, overlap: Overlap | undefined): ValueRace | undefined {
  if (overlap === undefined || !readers.hasStarterRead(overlap)) return undefined;
  if (hasAwaitedRival(evidence.log, overlap)) return undefined;
  const proof = proveFromReads(evidence, overlap);
  return proof && { ...overlap, ...proof };
}

function proveFromReads(evidence: Evidence, overlap: Overlap): Proof | undefined {
  if (!evidence.hasBudgetFor(overlap)) return undefined;
  const loss = proveLoss(evidence, overlap);
  return loss === undefined || loss.mayBeIntended ? proveStaleCheck(evidence, overlap) : { type: 'lostUpdate', read: loss.read };
}

function proveStaleCheck(evidence: Evidence, overlap: Overlap): Proof | undefined {
  const { log } = evidence;
  const { other, end, branch } = overlap;
  // A write that handles an error could not have been made before the wait.
  if (isInCatch(log, other.row) || isInCatch(log, end)) return undefined;
  const guards = guardsOf(log, end, branch).toSorted((a, b) => b - a);
  for (const test of guards) {
    const { stale, fresh } = evidence.readsBehind(test, overlap);
    const hasCheckedAgain = fresh.length > 0;
    if (hasCheckedAgain) return undefined;
    const read = stale.find((each) => wouldDecideOtherwise(log, each, other))?.row;
    if (read === undefined || hasWrittenSince(log, overlap, read) || !hasOtherPassed(log, overlap, test)) continue;
    if (notesSharedWork(log, overlap, read)) return undefined;
    // A cache that is filled twice also gets a third value, but only another object.
    if (writesThirdValue(log, overlap, read)) return { type: 'staleCheck', read, isHarmful: typeof termAt(log, read) === 'number' };
    return { type: 'staleCheck', read, mayBeIntended: mayBeIntended(log, overlap, guards[0]) };
  }
  return undefined;
}

/**
 * Whether both calls only waited for the same promise, as in `if (isReady) return; await started; isReady = true`. No work was done twice
 * then.
 */
function notesSharedWork(log: ValueLog, { own, other }: Overlap, read: ValueIndex): boolean {
  if (own === null || !log.isSame(own.value, other.value)) return false;
  const { trace, rows } = log;
  const [ownWait, otherWait] = [own, other].map(({ row }) => lastWaitEndedBy(trace, rows.task[row], rows.timeNs.at(row)));
  if (ownWait < 0 || otherWait < 0) return false;
  const previous = trace.waits.previous[ownWait];
  const isOnlyWait = previous < 0 || trace.waits.endNs.at(previous) <= rows.timeNs.at(read);
  const waker = trace.waits.wokenBy[ownWait];
  return isOnlyWait && waker >= 0 && waker === trace.waits.wokenBy[otherWait];
}

function isInCatch(log: ValueLog, row: ValueIndex): boolean {
  return stackOf(log, row).some((each) => log.spotOf(log.statementOf(each)).isInCatch);
}

/**
 * Whether the call wrote the place between its read and `own`. It then took a slot after the check, and `own` only gives that slot back.
 */
function hasWrittenSince(log: ValueLog, overlap: Overlap, read: ValueIndex): boolean {
  const changes = writersOf(log).changesAt(overlap.place);
  const first = countBefore(changes.length, (each) => changes[each].row < read);
  return changes.slice(first, first + maxNeighbors).some(({ row }) => row < overlap.end && isOwnRow(log, overlap, row));
}

function hasOtherPassed(log: ValueLog, { other, end }: Overlap, test: ValueIndex): boolean {
  const [branch] = branchesOf(log, other.row, end);
  return guardsOf(log, other.row, branch).some((each) => log.rows.spot[each] === log.rows.spot[test]);
}

/** Whether the value is neither the one that was read nor the one that the other call wrote, such as a stock of −1. */
function writesThirdValue(log: ValueLog, { own, other }: Overlap, read: ValueIndex): boolean {
  if (own === null || own.kind === 'delete') return false;
  return !log.isSame(own.value, other.value) && !log.isSame(own.value, read);
}

/**
 * Whether the write may only record how a wait ended, which two calls can safely do for one flag. That is possible if the write depends
 * on the awaited result, on a later guard, or on which callback ran.
 */
function mayBeIntended(log: ValueLog, { own, other }: Overlap, lastTest: ValueIndex): boolean {
  if (own === null || own.kind === 'delete') return true;
  const resumed = stackOf(log, own.row).findLast((row) => log.rows.slice[row] === log.rows.slice[own.row])!;
  const isResult = log.rowsOfStatement(log.statementOf(resumed)).some((row) => row <= resumed && log.spotOf(row).role === 'await');
  const isInCallback = !functionCodes.has(log.trace.tasks.kind[log.rows.task[own.row]]);
  return isResult || isInCallback || lastTest > other.row;
}

/**
 * Finds a loop variable without a declaration, as in `for (k = 0; …; k++)`. Both calls initialized it, and one continued with the other
 * call's value.
 */
function proveUndeclared(log: ValueLog, { place, own, other }: Overlap): Proof | undefined {
  if (own === null || log.spotOf(own.row).role !== 'setVariable' || log.spotOf(own.row).block !== 0) return undefined;
  const { frame, spot } = log.rows;
  const changes = writersOf(log).changesAt(place);
  const position = countBefore(changes.length, (each) => changes[each].row <= other.row);
  const starts = changes.slice(Math.max(0, position - maxNeighbors), position).filter(({ row }) => spot[row] === spot[changes[0].row]);
  const haveBothStarted = [own, other].every((write) => starts.some(({ row }) => frame[row] === frame[write.row]));
  return haveBothStarted ? { type: 'overwritten', read: own.row } : undefined;
}
