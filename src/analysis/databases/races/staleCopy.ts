// Tells whether a write has stored an old value elsewhere, after the other unit had cleared or renewed it there.
//
//     show      SELECT price                                SET price:7      the old price stays until it expires
//     change                    UPDATE price, DEL price:7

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
  const isCopy = write.statement.verb === 'update' && write.statement.relative.size === 0 && read.table !== write.table;
  if (!isCopy || read.command.service === 'Redis' || !copiesChange(contest) || hasWriteBeside(units, write)) return false;

  // A later clearing by either unit would remove the old value again.
  const clearings = units.unitAround(other, write, (each) => clears(each, write));
  const isClearedAgain = units.changesAfter(write.callers[0].task, write).some((each) => clears(each, write));
  return clearings.length > 0 && clearings.every((each) => returns.some(({ earlier }) => earlier === each)) && !isClearedAgain;
}

function copiesChange({ read, change, uses }: Contest): boolean {
  const copied = uses.filter((use) => !isCondition(use));
  if (change.addsRow || change.removesRow) return copied.length > 0;
  return change.columns.some((column) => copied.some((use) => use.column === undefined || isOf(read, use, column)));
}

function clears(access: CalledAccess, write: CalledAccess): boolean {
  if (!isWrite(access) || conflictOf(access, write) !== 'same row') return false;
  return access.statement.verb === 'delete' || replacedColumns(write, access).length > 0;
}
