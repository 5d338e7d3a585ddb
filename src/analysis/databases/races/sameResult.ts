// Finds the races in which two calls have got the same result, and each has then changed which rows belong to it.

import { isCondition, toCaller } from '../../../model/facts/resultUses.ts';
import { activityOutcomes } from '../../../model/vocabulary.ts';
import { ownerAt } from '../../attribution/owners.ts';
import { agree, contains, hasChanged, type RowAccess } from '../rowAccesses.ts';
import { type CalledAccess, reaches, type Use } from './callers.ts';
import type { History, Reliance } from './reliances.ts';
import { addsUp, assignSame, rowOf, wouldReturn } from './rowMatches.ts';
import type { RowRace, RowRaceKind } from './rowRace.ts';

/** The errors of Postgres, MySQL, MongoDB and SQLite for a value that a unique index has already. */
const duplicateKey = /^(?:23505|error 1062|error 11000|SQLITE_CONSTRAINT)$/;

export function raceOnResult(history: History, write: CalledAccess): RowRace | undefined {
  for (const reliance of history.reliancesOf(write)) {
    const { read } = reliance;
    if (read.table !== write.table) continue;
    for (const other of history.rivalsOf(reliance, write.table, new Map([...read.keys, ...write.keys]))) {
      const twin = other.statement.verb === write.statement.verb ? history.twinOf(read, other) : undefined;
      const kind = twin && kindOf(history, reliance, twin);
      if (kind !== undefined) return { ...reliance, kind, other, column: '', isProven: kind !== 'takenTwice' };
    }
  }
  return undefined;
}

function kindOf(history: History, own: Reliance, twin: Reliance): RowRaceKind | undefined {
  const { verb } = own.write.statement;
  if (verb === 'insert') return kindOfInserts(history, own, twin);
  if (isWriteSkew(history, own, twin)) return 'writeSkew';
  return verb === 'delete' ? kindOfDeletes(history, own, twin) : undefined;
}

function kindOfInserts(history: History, own: Reliance, twin: Reliance): RowRaceKind | undefined {
  const { read, write } = own;
  if (!hasChanged(twin.write) || !wouldReturn(read, write) || !wouldReturn(read, twin.write)) return undefined;
  const uses = history.usesFor(own);
  const checks = uses.filter((use) => isCondition(use) && (read.content.count === 0 || isAboutAllRows(read, use)));
  if (checks.length === 0) return hasChanged(write) && uses.some((use) => isSameNumber(own, twin.write, use)) ? 'nextNumber' : undefined;
  if (hasChanged(write)) return 'insertedTwice';
  const isBecauseOfCheck = (effect: CalledAccess): boolean => checks.some((use) => reaches(history.trace, use, effect));
  if (commonEffectsOf(history, own, twin).some(isBecauseOfCheck)) return 'usedTwice';
  return hasFailedItsRequest(history, write) ? 'refusedInsert' : undefined;
}

/** Whether both rows have got the value that the use computes. A count has no column, so it can be any that is no key of the read. */
function isSameNumber({ read, write }: Reliance, other: RowAccess, { kind, column }: Use): boolean {
  if (kind !== 'computed') return false;
  const columns = column ? [column] : read.statement.isAggregate ? [...write.assigned.keys()] : [];
  return columns.some((name) => !read.keys.has(name) && assignSame(write, other, name));
}

/** What adds up, and both calls have done after their reads. Empty if the source tests the answer to the write, which is the remedy. */
function commonEffectsOf(history: History, own: Reliance, twin: Reliance): readonly CalledAccess[] {
  if (history.usesOf(own.write).some(isCondition)) return [];
  const effectsOf = ({ call, read }: Reliance): readonly CalledAccess[] => history.changesAfter(call, read).filter(addsUp);
  const shapes = new Set(effectsOf(twin).map(({ content }) => content.shape));
  return effectsOf(own).filter(({ content }) => shapes.has(content.shape));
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

function kindOfDeletes(history: History, own: Reliance, twin: Reliance): RowRaceKind | undefined {
  const { read, write } = own;
  const hasLost = write.commit !== null && write.content.count === 0 && hasChanged(twin.write);
  const isSameRow = read.content.count > 0 && rowOf(read, write) !== undefined && contains(write.keys, twin.write.keys);
  if (!hasLost || !isSameRow || history.usesOf(write).some(isCondition)) return undefined;
  // Two calls that read through a cache and then clear it send the same commands as two that redeem one token.
  const mayBeCache = write.command.service === 'Redis';
  if (mayBeCache && read.callers[0].task !== write.callers[0].task) return undefined;
  if (commonEffectsOf(history, own, twin).length > 0) return mayBeCache ? 'takenTwice' : 'usedTwice';
  // Within one call of a package, the user's code has not seen the row.
  if (read.callers[0].isWaiting && read.callers[0].wait === write.callers[0].wait) return undefined;
  const isTaken = history.usesOf(read).some(({ task, first, kind }) => task === own.call && (first === toCaller || kind === 'matched'));
  return isTaken ? 'takenTwice' : undefined;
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
