// Decides whether a read has seen a write of another unit, or has missed it. The order of sending alone proves neither.
//
//     write           UPDATE ─────────────── COMMIT ──┤
//     missed    SELECT ─┤                                                it had ended before the commit was sent
//     seen                                               SELECT ─┤       it was sent after the commit had ended
//     missed    BEGIN, SELECT ─┤                         SELECT ─┤       with a snapshot, the first read of a transaction decides
//     unknown                           SELECT ───────┤                  unless its result shows which value it has got

import { unknownHash } from '../../../model/trace/commandContent.ts';
import type { Command } from '../../../model/trace/commands.ts';
import type { Trace } from '../../../model/trace/trace.ts';
import { endedAt, sentAt } from '../../attribution/commandFacts.ts';
import { conflictOf, selectsWrittenRow } from '../conflicts.ts';
import { hasWritten, type RowAccess } from '../rowAccesses.ts';
import { sessionsOf } from '../sessions/sessions.ts';
import type { IsolationLevel } from '../sessions/settings.ts';
import type { CalledAccess } from './callers.ts';
import { columnsReadBy, rowOf } from './changes.ts';
import type { Units } from './units.ts';

type Verdict = 'seen' | 'missed' | 'unknown';

export interface Visibility {
  readonly verdict: Verdict;
  /** Set if the verdict depends on the isolation level, and no command has set one. */
  readonly presumedLevel?: IsolationLevel | undefined;
}

/** A transaction of SQLite has a snapshot, or keeps all writers out. */
const defaultLevels: Partial<Record<Command['service'], IsolationLevel>> = {
  Postgres: 'read committed',
  MySQL: 'repeatable read',
  SQLite: 'serializable',
};

/** `write`: has been committed. */
export function visibilityOf(units: Units, read: CalledAccess, write: CalledAccess): Visibility {
  const { trace } = units;
  const commit = write.session.commit!;
  const seesUncommitted = read.command.service === 'MySQL' && levelOf(read) === 'read uncommitted';
  const publication = seesUncommitted ? write.command : commit;
  if (runsBefore(trace, read.command, publication)) return { verdict: 'missed' };

  const opening = read.session.block?.opening ?? read.command;
  const start = sentAt(trace, opening) < read.sentNs ? opening : read.command;
  if (runsBefore(trace, publication, start)) return { verdict: 'seen' };

  const hasSnapshot = start !== read.command && readsSnapshot(units, read, write);
  const canVary = start !== read.command && read.session.isolation === undefined && read.command.service !== 'SQLite';
  const presumedLevel = canVary && !takesLock(read) ? levelOf(read) : undefined;
  const isAfterCommit = runsBefore(trace, publication, read.command) || hasWaitedFor(read, write);
  if (isAfterCommit && !hasSnapshot) return { verdict: 'seen', presumedLevel };

  const byResult = judgeByResult(units, read, write);
  if (byResult !== 'unknown') return { verdict: byResult };
  return hasSnapshot && runsBefore(trace, start, publication) ? { verdict: 'missed', presumedLevel } : { verdict: 'unknown' };
}

/** Whether the server has certainly run one command before another. It runs those of one connection in their order. */
export function runsBefore(trace: Trace, first: Command, second: Command): boolean {
  if (sentAt(trace, first) >= sentAt(trace, second)) return false;
  const sessions = sessionsOf(trace);
  return endedAt(trace, first) <= sentAt(trace, second) || sessions.get(first)!.connection === sessions.get(second)!.connection;
}

function levelOf({ session, command }: RowAccess): IsolationLevel | undefined {
  return session.isolation ?? defaultLevels[command.service];
}

function takesLock(access: RowAccess): boolean {
  const { statement, command, session } = access;
  const locksAllReads = command.service === 'MySQL' && session.block !== undefined && levelOf(access) === 'serializable';
  return statement.verb !== 'read' || statement.lock !== 'none' || locksAllReads;
}

/** MySQL gives the latest row to a statement that locks it, and to any read once the transaction has written that row. */
function readsSnapshot(units: Units, read: CalledAccess, write: CalledAccess): boolean {
  const level = levelOf(read);
  if (level !== 'repeatable read' && level !== 'serializable') return false;
  if (read.command.service !== 'MySQL') return true;
  const isOwnWrite = (each: CalledAccess): boolean =>
    each.session.block === read.session.block && hasWritten(each) && conflictOf(each, write) !== 'none';
  return !takesLock(read) && !units.stretchesTo(read).some(({ first }) => isOwnWrite(first));
}

/** A write holds the lock of its row until its commit. Nothing waits for a row that is not inserted yet. */
function hasWaitedFor(read: RowAccess, write: RowAccess): boolean {
  return takesLock(read) && write.statement.verb !== 'insert' && write.endedNs <= read.sentNs;
}

function judgeByResult(units: Units, read: CalledAccess, write: CalledAccess): Verdict {
  const earlierReads = units.stretchesTo(write).flatMap(({ first }) => (first.table === read.table && !hasWritten(first) ? first : []));
  if (earlierReads.some((each) => hasSameResult(each, read))) return 'missed';

  const { verb } = write.statement;
  const isEmpty = read.content.count === 0 && read.content.cells.length === 0;
  if (verb === 'insert') return isEmpty ? 'missed' : 'unknown';
  if (isEmpty) return verb === 'delete' || isLeftOut(read, write) ? 'seen' : 'unknown';

  const row = rowOf(read, write);
  if (row === undefined) return 'unknown';
  if (verb === 'delete') return 'missed';
  const oldRow = earlierReads.flatMap((each) => rowOf(each, write) ?? []).at(0);
  for (const column of columnsReadBy(read, write)) {
    const value = row.get(column);
    if (value === undefined || oldRow?.get(column) === write.assigned.get(column)) continue;
    if (value === oldRow?.get(column)) return 'missed';
    if (value === write.assigned.get(column) && oldRow?.has(column)) return 'seen';
  }
  return 'unknown';
}

/** Whether the row, as an update has left it, can be missing from a result because of that update. */
function isLeftOut(read: RowAccess, update: RowAccess): boolean {
  return columnsReadBy(read, update).some((column) => read.statement.tested.has(column)) && selectsWrittenRow(read, update) !== 'yes';
}

/** Whether both are the same statement with the same known values, and have returned the same. */
export function hasSameResult({ content: a }: RowAccess, { content: b }: RowAccess): boolean {
  if (a.shape !== b.shape || a.count !== b.count || a.inputs.includes(unknownHash)) return false;
  return a.inputs.join() === b.inputs.join() && a.cells.join() === b.cells.join();
}
