// Tells whether a write has relied on what another write has changed in the result of a read.
//
// Hashes can't show that: two users who each type a new number send the same commands as two deposits. It comes from what the source
// does with the result. See model/facts/resultUses.ts.

import { isCondition } from '../../../model/facts/resultUses.ts';
import { nullHash } from '../../../model/trace/commandContent.ts';
import type { Trace } from '../../../model/trace/trace.ts';
import { hasChanged } from '../rowAccesses.ts';
import { hasColumn, isSameColumn } from '../statements/statement.ts';
import { type CalledAccess, plainName, reaches, type Use, usesOf } from './callers.ts';
import type { Change } from './changes.ts';
import { assignSame } from './dependencies.ts';
import type { Units } from './units.ts';

/** `read` has missed the `change` that `other` makes, and its unit has then sent `write`. */
export interface StaleRead {
  readonly read: CalledAccess;
  readonly other: CalledAccess;
  readonly write: CalledAccess;
  readonly change: Change;
  /** The uses of the result that lead to the write. */
  readonly uses: readonly Use[];
}

export function createStaleRead(trace: Trace, parts: Omit<StaleRead, 'uses'>): StaleRead {
  return { ...parts, uses: usesOf(trace, parts.read).filter((use) => reaches(trace, use, parts.write)) };
}

/** The uses in which a later call gets a value that has changed. */
export function staleValuesOf(stale: StaleRead): readonly Use[] {
  const { read, change, uses } = stale;
  const hasOtherRows = change.addsRow || change.removesRow;
  const isStale = (use: Use): boolean =>
    change.columns.some((column) => isOf(read, use, column)) || (hasOtherRows && (read.statement.isAggregate || use.column !== undefined));
  return uses.filter((use) => !isCondition(use) && isStale(use));
}

/**
 * The source tells only at which `await`, or between which two, a result is used. If the call has sent a write to another table there too,
 * it is unknown which of them has got the result.
 */
export function hasWriteBeside(units: Units, write: CalledAccess): boolean {
  const [{ task, wait, isWaiting }] = write.callers;
  const isBeside = ({ callers: [caller] }: CalledAccess): boolean =>
    caller.task === task && caller.wait === wait && caller.isWaiting === isWaiting;
  return units.accessesAround(task, write).some((each) => each.table !== write.table && hasChanged(each) && isBeside(each));
}

/** The conditions that the other write can have turned. */
export function turnedChecksOf(stale: StaleRead): readonly Use[] {
  const isTurned = (use: Use): boolean =>
    isTurnedByRows(stale, use) || stale.change.columns.some((each) => isTurnedByValue(stale, use, each));
  return stale.uses.filter((use) => isCondition(use) && isTurned(use));
}

/** Whether the read has found a row by a value that both writes change, as two workers do that take one job. */
export function isClaim({ read, write, change }: StaleRead): boolean {
  const isTaken = (column: string): boolean =>
    write.statement.assigned.has(column) &&
    (read.named[0].has(column) || (write.statement.relative.has(column) && read.statement.tested.has(column)));
  return change.row !== undefined && change.removesRow && change.columns.some(isTaken);
}

function isTurnedByRows({ read, change }: StaleRead, use: Use): boolean {
  if (!change.addsRow && !change.removesRow) return false;
  // That a count is not zero can still hold with one row less.
  if (read.statement.isAggregate) return change.addsRow || use.kind !== 'tested';
  if (use.column !== undefined) return change.addsRow && read.content.count === 0;
  const isAboutCount = use.kind === 'compared' && use.isForZero === undefined;
  if (change.addsRow) return isAboutCount || read.content.count === 0;
  return isAboutCount || read.content.count === 1;
}

function isTurnedByValue({ read, other, write, change }: StaleRead, use: Use, column: string): boolean {
  if (use.kind !== 'tested') return isOf(read, use, column);
  // A counter that is missing counts as zero, so only a comparison is a check of it.
  if (read.content.count === 0) return !write.statement.relative.has(column);
  const wasEmpty = change.row !== undefined && (change.row.get(column) ?? nullHash) === nullHash;
  const isFlag = assignSame(write, other, column);
  const isRelative = other.statement.relative.has(column);
  const canTurnTruth = wasEmpty || isFlag || isRelative || other.assigned.get(column) === nullHash;
  return canTurnTruth && isNamedAfter(use, column);
}

/** A use of the whole result is one of its value if it has only one. */
export function isOf(read: CalledAccess, use: Use, column: string): boolean {
  if (read.command.service === 'Redis' || isNamedAfter(use, column)) return true;
  if (use.column !== undefined) return false;
  const isOnlyColumn = read.content.columns.length === 1 && hasColumn(read.statement.aliases.values(), column);
  return isOnlyColumn && !use.fields.includes('length') && !use.fields.includes('rowCount');
}

/** A document of MongoDB can lack the field, which is then no column of its result. */
function isNamedAfter({ column, fields }: Use, name: string): boolean {
  const path = plainName(fields.join('.'));
  if (column === undefined) return fields.length > 0 && isSameColumn(path, plainName(name));
  if (column === name) return true;
  const ownPath = path.slice(Math.max(0, path.indexOf(plainName(column))));
  return isSameColumn(column, name) && isSameColumn(ownPath, plainName(name));
}
