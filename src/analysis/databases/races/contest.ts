// Describes a cycle that starts with a stale read and ends with a write: what the two units compete for, and how certain that is.

import { isCondition } from '../../../model/facts/resultUses.ts';
import type { TaskIndex } from '../../../model/trace/indexes.ts';
import type { Trace } from '../../../model/trace/trace.ts';
import { conflictOf } from '../conflicts.ts';
import { accessesByCommand, canInsert, hasWritten, isWrite } from '../rowAccesses.ts';
import { hasColumn } from '../statements/statement.ts';
import type { CalledAccess } from './callers.ts';
import { changeOf, columnsReadBy } from './changes.ts';
import { type Dependency, dependencyOf, replacedColumns } from './dependencies.ts';
import type { Cycle } from './findCycles.ts';
import { isPresumedToCover } from './presumedRows.ts';
import { createStaleRead, type StaleRead, staleValuesOf, turnedChecksOf } from './reliance.ts';
import type { RowRace } from './rowRace.ts';
import type { Units } from './units.ts';
import { hasSameResult } from './visibility.ts';

export interface Contest extends StaleRead {
  readonly call: TaskIndex;
  readonly returns: readonly Dependency[];
  /** Whether both writes are about one row, or perhaps are. */
  readonly isSameRow: boolean;
  /** The columns of that row that the other unit has changed, and that the write sets too. */
  readonly overwritten: readonly string[];
  /** Whether the other write has relied on a read that has missed this one. Otherwise the run has the result of a serial order. */
  readonly isMutual: boolean;
  readonly rows: RowRace['rows'];
}

/** Undefined for any other cycle, and if the unit has read those rows again before its write. */
export function contestOf(units: Units, cycle: Cycle): Contest | undefined {
  const { first: read, last: write, outward, returns, call } = cycle;
  const other = outward.later;
  if (outward.kind !== 'missed' || hasWritten(read) || !isWrite(write) || isReadAgain(units, cycle)) return undefined;
  const stale = createStaleRead(units.trace, { read, other, write, change: changeOf(read, other)! });

  const staleReads = returns.filter(({ kind, earlier }) => kind === 'missed' && !hasWritten(earlier) && earlier.endedNs <= other.sentNs);
  const mutual = staleReads.filter(({ earlier }) => hasSameResult(earlier, read) || hasRelied(units, earlier, write, other));
  const isSameRow = conflictOf(write, other) !== 'none' && (write.condition !== null || write.statement.verb === 'update');
  const isAfterOther = staleReads.length > 0 || returns.some(({ earlier }) => earlier === other);
  const overwritten = isSameRow && isAfterOther ? overwrittenColumns(stale, staleReads.length > 0) : [];
  return {
    ...stale,
    call,
    returns,
    isSameRow,
    overwritten,
    isMutual: mutual.length > 0,
    rows:
      overwritten.length > 0
        ? rowsOfOverwrite(units, stale, outward, mutual)
        : rowsOfSkew(stale, outward, mutual.length > 0 ? mutual : returns),
  };
}

/** A mapper reads again before it writes, but within the `await` of that write, so the user's code does not get that result. */
function isReadAgain(units: Units, { first, last, outward }: Cycle): boolean {
  const other = outward.later;
  const [writer] = last.callers;
  return units.stretchesTo(last).some(({ first: again }) => {
    if (again.sentNs <= first.sentNs || hasWritten(again) || conflictOf(again, other) === 'none') return false;
    const [reader] = again.callers;
    const isOfMapper =
      reader.task === writer.task && reader.wait === writer.wait && reader.isWaiting && first.callers[0].wait !== writer.wait;
    const hasColumns = other.statement.verb !== 'update' || columnsReadBy(again, other).length > 0;
    return !isOfMapper && hasColumns && dependencyOf(units, again, other)?.kind !== 'missed';
  });
}

function hasRelied({ trace }: Units, read: CalledAccess, other: CalledAccess, write: CalledAccess): boolean {
  const stale = createStaleRead(trace, { read, other, write, change: changeOf(read, other)! });
  return turnedChecksOf(stale).some(isCondition) || staleValuesOf(stale).length > 0;
}

/** `hasRivalRead`: whether the other unit has read the row too. Otherwise only a value that depends on the order of the writes counts. */
function overwrittenColumns({ write, other, change }: StaleRead, hasRivalRead: boolean): readonly string[] {
  if (write.statement.verb !== 'update' || other.statement.verb === 'insert') return [];
  const assigned = [...write.statement.assigned.keys()];
  // Redis and an upsert bring a deleted row back.
  if (other.statement.verb === 'delete') return canInsert(write) ? assigned : [];
  const changed = change.addsRow ? [...other.statement.assigned.keys()] : change.columns;
  return (hasRivalRead ? assigned : replacedColumns(write, other)).filter((column) => hasColumn(changed, column));
}

/** Two writes that each name the only row of a result are about the same row, whichever columns they name it by. */
function namesOnlyRow(read: CalledAccess, write: CalledAccess): boolean {
  return read.content.count <= 1 && !read.statement.isAggregate && conflictOf(read, write) === 'same row';
}

function rowsOfOverwrite({ trace }: Units, stale: StaleRead, outward: Dependency, mutual: readonly Dependency[]): RowRace['rows'] {
  const { read, write, other } = stale;
  if (hasFurtherFields(trace, write, other)) return 'perhaps';
  const isOneRow = conflictOf(write, other) === 'same row';
  if (outward.isCertain && (isOneRow || namesOnlyRow(read, write))) return 'same';
  return isOneRow ? rowsOfSkew(stale, outward, mutual) : 'perhaps';
}

/** Whether a command of Redis also sets a field that the other one does not. Which of them has got a computed value is then unknown. */
function hasFurtherFields(trace: Trace, write: CalledAccess, other: CalledAccess): boolean {
  if (write.command.service !== 'Redis') return false;
  const ofOther = accessesByCommand(trace).get(other.command)!;
  return accessesByCommand(trace)
    .get(write.command)!
    .some((field) => ofOther.every((each) => conflictOf(field, each) === 'none'));
}

function rowsOfSkew({ read, write, other }: StaleRead, outward: Dependency, returns: readonly Dependency[]): RowRace['rows'] {
  // A constraint does not say which row is in the way, but the check has asked for both.
  const isCertain = (each: Dependency): boolean =>
    each.isCertain ||
    (each.kind === 'refused' && conflictOf(read, write) === 'same row') ||
    (each.kind === 'seen' && each.earlier === other && namesOnlyRow(read, write));
  if (outward.isCertain && returns.some(isCertain)) return 'same';
  const isCovered = (each: CalledAccess): boolean => conflictOf(read, each) === 'same row' || isPresumedToCover(read, each);
  const hasSameCheck = returns.some(({ kind, earlier }) => kind === 'refused' || hasSameResult(earlier, read));
  return hasSameCheck && isCovered(write) && isCovered(other) ? 'presumed' : 'perhaps';
}
