// Tells whether a write stored an outdated copy of a value, as in a cache, after another unit had cleared or renewed that copy.
//
//     show      SELECT price (read)                                       SET price:7 (write)      the old price stays until it expires
//     change                         UPDATE price (other), DEL price:7 (a clearing)
//
// A unit is a request, a job or an outermost call (units.ts). A contest is a race of two units, with the accesses that the picture names
// (contest.ts). Its `uses` are the places where the source passes the result of `read` on toward `write`. Its `returns` are the
// dependencies that order an access of the other unit before `write`.

import { isCondition } from '../../../model/facts/resultUses.ts';
import { conflictOf } from '../conflicts.ts';
import { isWrite } from '../rowAccesses.ts';
import type { CalledAccess } from './callers.ts';
import type { Contest } from './contest.ts';
import { replacedColumns } from './dependencies.ts';
import { hasWriteBeside, isOf } from './reliance.ts';
import type { Units } from './units.ts';

export function storesStaleCopy(units: Units, contest: Contest): boolean {
  const { read, write, other, returns } = contest;
  const setsAbsoluteValues = write.statement.verb === 'update' && write.statement.relative.size === 0;
  const isCopy = setsAbsoluteValues && read.table !== write.table && read.command.service !== 'Redis';
  if (!isCopy || !copiesChange(contest)) return false;
  const mayHaveGoneElsewhere = hasWriteBeside(units, write);
  if (mayHaveGoneElsewhere) return false;

  // A clearing by either unit after the write would remove the old value again.
  const clearings = units.unitAround(other, write, (each) => clears(each, write));
  const precedesWrite = (clearing: CalledAccess): boolean => returns.some(({ earlier }) => earlier === clearing);
  const isClearedByWriter = units.changesAfter(write.callers[0].task, write).some((each) => clears(each, write));
  return clearings.length > 0 && clearings.every(precedesWrite) && !isClearedByWriter;
}

/** Whether the write gets a part of the read's result that the other unit changed. A use in a condition copies nothing. */
function copiesChange({ read, change, uses }: Contest): boolean {
  const copied = uses.filter((use) => !isCondition(use));
  if (change.addsRow || change.removesRow) return copied.length > 0;
  return change.columns.some((column) => copied.some((use) => use.column === undefined || isOf(read, use, column)));
}

/** Whether an access deletes or replaces what the write stores. */
function clears(access: CalledAccess, write: CalledAccess): boolean {
  if (!isWrite(access) || conflictOf(access, write) !== 'same row') return false;
  return access.statement.verb === 'delete' || replacedColumns(write, access).length > 0;
}
