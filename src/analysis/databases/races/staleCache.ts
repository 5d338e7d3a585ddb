// Finds an old value that was put into a cache after another call had cleared it.
//
//     show      SELECT price                                SET price:7      the old price stays until it expires
//     change                    UPDATE price, DEL price:7

import { isCondition } from '../../../model/facts/resultUses.ts';
import { threadOf } from '../../attribution/commandFacts.ts';
import { contains, hasChanged, type RowAccess } from '../rowAccesses.ts';
import type { CalledAccess } from './callers.ts';
import type { History, Reliance } from './reliances.ts';
import type { RowRace } from './rowRace.ts';
import { rowOf } from './sameRow.ts';

export function staleCache(history: History, write: CalledAccess): RowRace | undefined {
  if (write.command.service !== 'Redis' || write.statement.relative.size > 0) return undefined;
  for (const reliance of history.reliancesOf(write)) {
    const { read } = reliance;
    if (read.command.service === 'Redis') continue;
    const other = history
      .rivalsOf(reliance, read.table, read.keys)
      .find(
        (each) => history.precedes(read, each) && changesCachedValue(history, reliance, each) && wasClearedBefore(history, each, write),
      );
    if (other !== undefined) return { ...reliance, kind: 'staleCache', other, column: '', isProven: true };
  }
  return undefined;
}

function changesCachedValue(history: History, reliance: Reliance, other: RowAccess): boolean {
  const row = hasChanged(other) && other.statement.verb !== 'insert' ? rowOf(reliance.read, other) : undefined;
  if (row === undefined) return false;
  const cached = history.usesFor(reliance).filter((use) => !isCondition(use));
  if (other.statement.verb === 'delete') return cached.length > 0;
  const changed = [...other.statement.assigned.keys()].filter(
    (column) => row.has(column) && other.assigned.get(column) !== row.get(column),
  );
  return changed.some((column) => cached.some((use) => (use.column ?? column) === column));
}

/** The commands with which the call of `other` has deleted or replaced the key of `write`. */
export function clearingsOf(history: History, other: CalledAccess, write: CalledAccess): readonly CalledAccess[] {
  const calls = other.callers.filter(({ task }) => !write.callers.some((each) => each.task === task));
  return [...new Set(calls.flatMap(({ task }) => history.accessesAround(task, other)))].filter(
    (each) => each.table === write.table && each.statement.verb !== 'read' && contains(write.keys, each.keys),
  );
}

/** A later clearing would remove the old value again. */
function wasClearedBefore(history: History, other: CalledAccess, write: CalledAccess): boolean {
  const clearings = clearingsOf(history, other, write);
  const isEarlier = ({ command, sentNs, endedNs }: RowAccess): boolean => {
    const isSameConnection =
      command.connection === write.command.connection && threadOf(history.trace, command) === threadOf(history.trace, write.command);
    return (isSameConnection ? sentNs : endedNs) < write.sentNs;
  };
  const isClearedAgain = history
    .changesAfter(write.callers[0].task, write)
    .some((each) => each.statement.verb === 'delete' && contains(write.keys, each.keys));
  return clearings.length > 0 && clearings.every(isEarlier) && !isClearedAgain;
}
