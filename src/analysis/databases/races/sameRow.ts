// Finds the races in which two calls have updated one row: a lost update, and a check that both have passed.

import { isCondition } from '../../../model/facts/resultUses.ts';
import { isDateHash, nullHash } from '../../../model/trace/commandContent.ts';
import { agree, contains, hasChanged, type Row } from '../rowAccesses.ts';
import { type CalledAccess, reaches, type Use } from './callers.ts';
import type { History, Reliance } from './reliances.ts';
import { addsUp, assignSame, rowOf } from './rowMatches.ts';
import type { RowRace } from './rowRace.ts';

/** `other` has changed these `columns` of the `row` between the read and the write, which sets them too. */
interface Overwrite extends Reliance {
  readonly other: CalledAccess;
  readonly row: Row;
  readonly columns: readonly string[];
  readonly uses: readonly Use[];
}

/** The last read of the row counts, because a call may read it again under a lock. A mapper does so itself, so any read shows the use. */
export function raceOnRow(history: History, write: CalledAccess): RowRace | undefined {
  const ofRow = history.reliancesOf(write).filter(({ read }) => rowOf(read, write) !== undefined);
  const [reliance] = ofRow;
  if (reliance === undefined || ofRow.some(({ read }) => read.statement.lock !== 'none' && read.command.isInTransaction)) return undefined;
  const row = rowOf(reliance.read, write)!;
  for (const other of history.rivalsOf(reliance, write.table, write.keys)) {
    const changed = missedChanges(history, reliance, row, other);
    const isGuarded = changed.some((column) => write.statement.keys.has(column));
    const columns = changed.filter((column) => write.statement.assigned.has(column));
    if (isGuarded || columns.length === 0) continue;
    const overwrite = { ...reliance, other, row, columns, uses: ofRow.flatMap((each) => history.usesFor(each)) };
    const race = lostUpdate(overwrite) ?? staleCheck(history, overwrite) ?? possibleLostUpdate(overwrite);
    if (race !== undefined) return race;
  }
  return undefined;
}

/** The columns that `other` has provably changed after the read. The order of sending proves nothing, but an equal result does. */
function missedChanges(history: History, { read, write }: Reliance, row: Row, other: CalledAccess): readonly string[] {
  if (other.statement.verb === 'insert' || !hasChanged(other)) return [];
  const namesRow = other.keys.size > 0 || other.statement.tested.size === 0;
  if (!namesRow || !contains(new Map([...row, ...write.keys]), other.keys)) return [];
  const isBetween = history.precedes(read, other) && other.endedNs <= write.sentNs;
  // Redis and an upsert bring a deleted row back.
  if (other.statement.verb === 'delete') return isBetween && read.content.count > 0 ? [...write.statement.assigned.keys()] : [];
  const hasSameResult = history.twinOf(read, other) !== undefined;
  const otherRow = history
    .reliancesOf(other)
    .flatMap((each) => rowOf(each.read, other) ?? [])
    .at(0);
  return [...other.statement.assigned.keys()].filter((column) => {
    const old = row.get(column);
    if (old !== undefined && other.assigned.get(column) === old) return false;
    return isBetween || hasSameResult || (old !== undefined && otherRow?.get(column) === old);
  });
}

/** A use of the whole result is one of its value if it has only one. */
function isOf({ read }: Overwrite, use: Use, column: string): boolean {
  if (read.command.service === 'Redis') return true;
  if (use.column !== undefined) return use.column === column;
  const isOnlyColumn = read.content.columns.length === 1 && [...read.statement.aliases.values()].includes(column);
  return isOnlyColumn && !use.fields.includes('length') && !use.fields.includes('rowCount');
}

function lostUpdate(overwrite: Overwrite): RowRace | undefined {
  const { write, other, row, columns } = overwrite;
  const passed = overwrite.uses.filter((use) => !isCondition(use));
  const isLost = (column: string): boolean => {
    if (write.statement.relative.has(column)) return false;
    const isPutBack = row.has(column) && write.assigned.get(column) === row.get(column);
    if (isPutBack) return passed.some((use) => (use.column ?? column) === column);
    // Two calls that merge the same change into an object lose nothing.
    const isSame = assignSame(write, other, column);
    return passed.some((use) => isOf(overwrite, use, column) && (use.kind === 'computed' || (use.kind === 'merged' && !isSame)));
  };
  const column = columns.find(isLost);
  return column === undefined ? undefined : { ...overwrite, kind: 'lostUpdate', column, isProven: true };
}

/** As in `account.withdraw(sum)`: a function has got the whole row, and which columns it computes with is unknown. */
function possibleLostUpdate(overwrite: Overwrite): RowRace | undefined {
  const { write, row, columns, uses, call } = overwrite;
  const isInCallee = write.callers[0].task !== call;
  const handsOverRow = ({ kind, column }: Use): boolean =>
    column === undefined && (kind === 'computed' || (kind === 'copied' && isInCallee));
  if (!uses.some(handsOverRow)) return undefined;
  const column = columns.find((each) => row.has(each) && write.assigned.has(each) && !isDateHash(write.assigned.get(each)!));
  return column === undefined ? undefined : { ...overwrite, kind: 'lostUpdate', column, isProven: false };
}

function staleCheck(history: History, overwrite: Overwrite): RowRace | undefined {
  const { read, write, other, columns } = overwrite;
  if (columns.some((column) => write.statement.tested.has(column))) return undefined;
  // The answer to a write can be the real check, as that of `INCR` is.
  const hasAnswer = write.content.cells.length > 0 || write.command.service === 'Redis';
  if ((hasAnswer && history.usesOf(write).some(isCondition)) || history.refusedShapes.has(write.content.shape)) return undefined;
  for (const column of columns) {
    const checks = checksOf(overwrite, column);
    if (checks.length === 0) continue;
    const race = { ...overwrite, kind: 'staleCheck', column } as const;
    if (hasRepeatedEffect(history, overwrite, checks)) return { ...race, isProven: true };
    if (read.command.service === 'Redis') return { ...race, kind: read.content.count === 0 ? 'filledTwice' : race.kind, isProven: false };
    const isExact = read.statement.keys.has(column) || checks.some((use) => use.kind !== 'compared' && isOf(overwrite, use, column));
    const differs = [...write.assigned].some(([name, hash]) => !isDateHash(hash) && (other.assigned.get(name) ?? hash) !== hash);
    return { ...race, isProven: isExact && differs };
  }
  return undefined;
}

/** The conditions that the other write can have turned. If the read's own condition is one, any use of its result relies on that. */
function checksOf(overwrite: Overwrite, column: string): readonly Use[] {
  const { read, write, other, row, uses } = overwrite;
  const isRelative = write.statement.relative.has(column);
  if (read.statement.keys.has(column) || (isRelative && read.statement.tested.has(column))) return uses;
  const wasMissing = read.content.count === 0;
  const isFlag = assignSame(write, other, column);
  const turnsTruth = isFlag || row.get(column) === nullHash || other.assigned.get(column) === nullHash;
  return uses.filter((use) => {
    if (use.kind !== 'tested') return isCondition(use) && isOf(overwrite, use, column);
    if (other.statement.verb === 'delete') return use.column === undefined;
    return wasMissing ? !isRelative : turnsTruth && use.column === column;
  });
}

/** Whether the check has also led to something that adds up, such as a new row, or to the release of the key as a lock. */
function hasRepeatedEffect(history: History, { read, write, call }: Overwrite, checks: readonly Use[]): boolean {
  if (write.statement.relative.size > 0) return true;
  const isRedis = write.command.service === 'Redis';
  const isRelease = (change: CalledAccess): boolean =>
    isRedis && change.statement.verb === 'delete' && change.table === write.table && agree(change.keys, write.keys);
  // A function that claims a row returns it, and its caller acts on it.
  const isClaim = !isRedis && [...write.statement.assigned.keys()].some((column) => read.statement.keys.has(column));
  const decisive = isClaim ? history.usesOf(read) : checks;
  const changes = [...new Set([call, ...decisive.map(({ task }) => task)])].flatMap((task) => history.changesAfter(task, read));
  return changes.some((change) => (addsUp(change) || isRelease(change)) && decisive.some((use) => reaches(history.trace, use, change)));
}
