// Finds why one access must come before one of another unit in any order that explains the run. These are the edges of Adya's
// serialization graph, with one more for a write that a constraint has refused.

import type { Command } from '../../../model/trace/commands.ts';
import type { Trace } from '../../../model/trace/trace.ts';
import { hasFailed, sentAt } from '../../attribution/commandFacts.ts';
import { conflictOf } from '../conflicts.ts';
import { canInsert, hasChanged, hasWritten, isWrite, type RowAccess } from '../rowAccesses.ts';
import type { IsolationLevel } from '../sessions/settings.ts';
import { hasColumn } from '../statements/statement.ts';
import type { CalledAccess } from './callers.ts';
import { changeOf, columnsReadBy } from './changes.ts';
import type { Units } from './units.ts';
import { runsBefore, visibilityOf } from './visibility.ts';

export interface Dependency {
  /**
   * - `missed`: `earlier` has read rows without the change that `later` makes.
   * - `seen`: `later` has read what `earlier` has written.
   * - `overwritten`: `later` has replaced what `earlier` has written.
   * - `refused`: `later` could not add its row, because of that of `earlier`.
   */
  readonly kind: 'missed' | 'seen' | 'overwritten' | 'refused';
  readonly earlier: CalledAccess;
  readonly later: CalledAccess;
  /** False if the two are only perhaps about the same row. */
  readonly isCertain: boolean;
  readonly presumedLevel?: IsolationLevel | undefined;
}

/** The errors of Postgres, MySQL, MongoDB and SQLite for a row that a unique index or an exclusion constraint does not allow. */
const duplicateKey = /^(?:23505|23P01|error 1062|error 11000|SQLITE_CONSTRAINT)$/;

export function dependencyOf(units: Units, earlier: CalledAccess, later: CalledAccess): Dependency | undefined {
  if (earlier.table !== later.table || !(hasChanged(earlier) || hasChanged(later))) return undefined;
  const conflict = conflictOf(earlier, later);
  if (conflict === 'none') return undefined;
  const reason = findReason(units, earlier, later);
  return reason && { ...reason, earlier, later, isCertain: conflict === 'same row' };
}

function findReason(units: Units, earlier: CalledAccess, later: CalledAccess): Pick<Dependency, 'kind' | 'presumedLevel'> | undefined {
  if (hasChanged(earlier) && hasChanged(later) && overwrites(units, later, earlier)) return { kind: 'overwritten' };
  if (hasChanged(earlier) && isRefused(units, later)) return earlier.sentNs < later.endedNs ? { kind: 'refused' } : undefined;

  if (hasChanged(later) && isReading(units, earlier) && changesResult(units, earlier, later)) {
    const { verdict, presumedLevel } = visibilityOf(units, earlier, later);
    if (verdict === 'missed') return { kind: 'missed', presumedLevel };
  }
  if (hasChanged(earlier) && isReading(units, later) && affects(earlier, later)) {
    const { verdict, presumedLevel } = visibilityOf(units, later, earlier);
    if (verdict === 'seen') return { kind: 'seen', presumedLevel };
  }
  return undefined;
}

/** An update or a delete also reads: it finds its rows by its condition. An upsert works with or without its row. */
function isReading({ trace }: Units, access: RowAccess): boolean {
  const isUndone = hasWritten(access) && !hasChanged(access);
  const hasAnswer = access.command.isAnswered && !hasFailed(trace, access.command);
  return access.statement.verb !== 'lock' && !canInsert(access) && hasAnswer && !isUndone;
}

/** While a read holds its locks, another unit can only write rows that it has not returned, such as those that it has skipped. */
function changesResult({ trace }: Units, read: RowAccess, write: RowAccess): boolean {
  const change = changeOf(read, write);
  const { block, commit } = read.session;
  const holdsLocks = read.statement.lock !== 'none' && block !== undefined && (commit === null || write.endedNs < sentAt(trace, commit));
  return change !== undefined && (change.addsRow || !holdsLocks);
}

function affects(write: RowAccess, read: RowAccess): boolean {
  return write.statement.verb !== 'update' || columnsReadBy(read, write).length > 0;
}

export function isDuplicateKey(trace: Trace, command: Command): boolean {
  return hasFailed(trace, command) && duplicateKey.test(trace.strings[trace.spans.detail[command.span]]);
}

/** By an error, or silently, as with `ON CONFLICT DO NOTHING`. */
export function isRefused({ trace }: Units, access: RowAccess): boolean {
  const { command, statement, content } = access;
  if (hasFailed(trace, command)) return isWrite(access) && isDuplicateKey(trace, command);
  return statement.verb === 'insert' && content.count === 0 && !statement.isConditional;
}

/** A write holds its row until its commit. So it came first if it had ended before the other one was committed. */
function overwrites({ trace }: Units, later: RowAccess, earlier: RowAccess): boolean {
  if (later.statement.verb === 'insert' && earlier.statement.verb !== 'delete') return false;
  const areUpdates = later.statement.verb === 'update' && earlier.statement.verb === 'update';
  if (areUpdates && replacedColumns(later, earlier).length === 0) return false;
  const order = later.command.service === 'Redis' ? earlier.session.commit! : earlier.command;
  return runsBefore(trace, order, later.session.commit!);
}

/** The columns whose value depends on which of two updates comes last. Two increments, or two equal values, can have any order. */
export function replacedColumns(later: RowAccess, earlier: RowAccess): readonly string[] {
  return [...later.statement.assigned.keys()].filter((column) => {
    const areRelative = later.statement.relative.has(column) && earlier.statement.relative.has(column);
    return hasColumn(earlier.statement.assigned.keys(), column) && !areRelative && !assignSame(later, earlier, column);
  });
}

/** Whether both updates are known to set a column to one value. */
export function assignSame(a: RowAccess, b: RowAccess, column: string): boolean {
  return a.assigned.has(column) && a.assigned.get(column) === b.assigned.get(column);
}
