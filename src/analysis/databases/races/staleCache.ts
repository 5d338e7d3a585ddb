// Finds an old value that was stored elsewhere after another call had cleared or renewed it there: in a cache, or as a total in a table.
//
//     show      SELECT price                                SET price:7      the old price stays until it expires
//     change                    UPDATE price, DEL price:7

import { isCondition } from '../../../model/facts/resultUses.ts';
import { threadOf } from '../../attribution/commandFacts.ts';
import { agree, contains, hasChanged, type RowAccess } from '../rowAccesses.ts';
import type { CalledAccess } from './callers.ts';
import type { History, Reliance } from './reliances.ts';
import { rowOf, wouldReturn } from './rowMatches.ts';
import type { RowRace } from './rowRace.ts';

export function staleCache(history: History, write: CalledAccess): RowRace | undefined {
  if (write.statement.relative.size > 0) return undefined;
  for (const reliance of history.reliancesOf(write)) {
    const { read } = reliance;
    if (read.command.service === 'Redis' || read.table === write.table) continue;
    const other = history
      .rivalsOf(reliance, read.table, read.keys)
      .find(
        (each) => history.precedes(read, each) && changesCachedValue(history, reliance, each) && wasClearedBefore(history, each, write),
      );
    if (other === undefined || hasWriteBeside(history, write)) continue;
    return { ...reliance, kind: 'staleCache', other, column: '', isProven: true };
  }
  return undefined;
}

/**
 * The source tells only at which `await`, or between which two, a result is used. If the call has sent a write to another table there too,
 * it is unknown which of them has got the result.
 */
function hasWriteBeside(history: History, write: CalledAccess): boolean {
  const [{ task, wait, isWaiting }] = write.callers;
  const isBeside = ({ callers: [caller] }: CalledAccess): boolean =>
    caller.task === task && caller.wait === wait && caller.isWaiting === isWaiting;
  return history.accessesAround(task, write).some((each) => each.table !== write.table && hasChanged(each) && isBeside(each));
}

function changesCachedValue(history: History, reliance: Reliance, other: RowAccess): boolean {
  const cached = history.usesFor(reliance).filter((use) => !isCondition(use));
  if (cached.length === 0 || !hasChanged(other)) return false;
  if (other.statement.verb === 'insert') return wouldReturn(reliance.read, other);
  const row = rowOf(reliance.read, other);
  if (row === undefined) return false;
  if (other.statement.verb === 'delete') return true;
  const changed = [...other.statement.assigned.keys()].filter(
    (column) => row.has(column) && other.assigned.get(column) !== row.get(column),
  );
  return changed.some((column) => cached.some((use) => (use.column ?? column) === column));
}

/** The commands with which the call of `other` has deleted what `write` sets, or has given it another value. */
export function clearingsOf(history: History, other: CalledAccess, write: CalledAccess): readonly CalledAccess[] {
  const calls = other.callers.filter(({ task }) => !write.callers.some((each) => each.task === task));
  const accesses = new Set(calls.flatMap(({ task }) => history.accessesAround(task, other)));
  return [...accesses].filter((each) => clears(each, write));
}

function clears(access: RowAccess, write: RowAccess): boolean {
  if (access.table !== write.table || access.keys.size === 0 || !contains(write.keys, access.keys)) return false;
  return access.statement.verb === 'delete' || !agree(access.assigned, write.assigned);
}

/** A later clearing by either call would remove the old value again. */
function wasClearedBefore(history: History, other: CalledAccess, write: CalledAccess): boolean {
  const connectionOf = ({ command }: RowAccess): string => `${threadOf(history.trace, command)} ${command.connection}`;
  const isEarlier = (each: RowAccess): boolean => (connectionOf(each) === connectionOf(write) ? each.sentNs : each.endedNs) < write.sentNs;
  const clearings = clearingsOf(history, other, write);
  const isClearedAgain = history.changesAfter(write.callers[0].task, write).some((each) => clears(each, write));
  return clearings.length > 0 && clearings.every(isEarlier) && !isClearedAgain;
}
