// Finds the races in which two calls have got the same result, and each has then changed which rows belong to it.

import { isCondition } from '../../../model/facts/resultUses.ts';
import { activityOutcomes } from '../../../model/vocabulary.ts';
import { ownerAt } from '../../attribution/owners.ts';
import { agree, contains, hasChanged, type RowAccess } from '../rowAccesses.ts';
import type { CalledAccess, Use } from './callers.ts';
import type { History, Reliance } from './reliances.ts';
import type { RowRace, RowRaceKind } from './rowRace.ts';
import { rowOf } from './sameRow.ts';

/** The errors of Postgres, MySQL, MongoDB and SQLite for a value that a unique index has already. */
const duplicateKey = /^(?:23505|1062|11000|2067|1555|SQLITE_CONSTRAINT\w*)$/;

export function raceOnResult(history: History, write: CalledAccess): RowRace | undefined {
  for (const reliance of history.reliancesOf(write)) {
    const { read } = reliance;
    if (read.table !== write.table) continue;
    for (const other of history.rivalsOf(reliance, write.table, new Map([...read.keys, ...write.keys]))) {
      const twin = other.statement.verb === write.statement.verb ? history.twinOf(read, other) : undefined;
      const kind = twin && kindOf(history, reliance, twin);
      if (kind !== undefined) return { ...reliance, kind, other, column: '', isProven: true };
    }
  }
  return undefined;
}

function kindOf(history: History, own: Reliance, twin: Reliance): RowRaceKind | undefined {
  const { verb } = own.write.statement;
  if (verb === 'insert') return kindOfInserts(history, own, twin);
  if (verb === 'delete' && isUsedTwice(history, own, twin)) return 'usedTwice';
  return isWriteSkew(history, own, twin) ? 'writeSkew' : undefined;
}

function kindOfInserts(history: History, own: Reliance, { write: other }: Reliance): RowRaceKind | undefined {
  const { read, write } = own;
  if (!hasChanged(other) || !belongsTo(read, write) || !belongsTo(read, other)) return undefined;
  const uses = history.usesFor(own);
  const isChecked = uses.some((use) => isCondition(use) && (read.content.count === 0 || isAboutAllRows(read, use)));
  if (!hasChanged(write)) return isChecked && hasFailedItsRequest(history, write) ? 'refusedInsert' : undefined;
  const isNumbered = ({ kind, column }: Use): boolean => {
    if (kind !== 'computed') return false;
    const isSameIn = (name: string): boolean => write.assigned.has(name) && write.assigned.get(name) === other.assigned.get(name);
    if (!read.statement.isAggregate) return column !== undefined && !read.keys.has(column) && isSameIn(column);
    return [...write.assigned.keys()].some((name) => !read.keys.has(name) && isSameIn(name));
  };
  if (isChecked) return 'insertedTwice';
  return uses.some(isNumbered) ? 'nextNumber' : undefined;
}

/** Whether the read would have returned the inserted row, as far as equal values can show that. */
function belongsTo(read: RowAccess, { assigned, content }: RowAccess): boolean {
  if (!agree(read.keys, assigned)) return false;
  // An insert need not name its columns, and a condition can be more than an equality.
  return (
    read.statement.tested.size === 0 ||
    read.content.inputs.some(
      (hash) =>
        hash !== 0 &&
        content.inputs.includes(hash) &&
        (assigned.size === 0 || [...read.statement.tested].some((column) => assigned.get(column) === hash)),
    )
  );
}

/** A count or a sum, and not whether there is any row. */
function isAboutAllRows({ statement }: RowAccess, { kind, column }: Use): boolean {
  return statement.isAggregate || (kind === 'compared' && column === undefined);
}

function hasFailedItsRequest({ trace }: History, { command, callers, sentNs }: CalledAccess): boolean {
  const { spans, strings } = trace;
  const owner = ownerAt(trace, callers[0].task, sentNs);
  return (
    duplicateKey.test(strings[spans.detail[command.span]]) && owner !== null && activityOutcomes[spans.outcome[owner.span]] === 'failed'
  );
}

function isUsedTwice(history: History, own: Reliance, twin: Reliance): boolean {
  const deleted = [own, twin].map(({ write }) => write.content.count);
  if (own.write.commit === null || !deleted.includes(0) || !deleted.includes(1)) return false;
  if (own.read.content.count < 1 || rowOf(own.read, own.write) === undefined || !contains(own.write.keys, twin.write.keys)) return false;
  const isCounted = history.usesOf(own.write).some(isCondition);
  const effectsOf = ({ call, read }: Reliance): readonly string[] =>
    history.changesAfter(call, read).flatMap(({ statement, content }) => (statement.verb === 'insert' ? content.shape : []));
  return !isCounted && effectsOf(own).some((shape) => effectsOf(twin).includes(shape));
}

function isWriteSkew(history: History, own: Reliance, { write: other }: Reliance): boolean {
  const { read, write } = own;
  const { tested, aliases, isAggregate, lock } = read.statement;
  if (lock !== 'none' || agree(write.keys, other.keys)) return false;
  const matters = (column: string): boolean =>
    read.command.service === 'Redis' || tested.has(column) || (isAggregate && [...aliases.values()].includes(column));
  const changesResult = (each: RowAccess): boolean =>
    hasChanged(each) &&
    agree(each.keys, read.keys) &&
    (each.statement.verb === 'delete' || [...each.statement.assigned.keys()].some(matters));
  if (!changesResult(write) || !changesResult(other)) return false;
  const joinsEmptyResult =
    read.content.count === 0 && read.keys.size > 0 && contains(write.assigned, read.keys) && contains(other.assigned, read.keys);
  return history.usesFor(own).some((use) => isCondition(use) && (joinsEmptyResult || (use.kind !== 'tested' && isAboutAllRows(read, use))));
}
