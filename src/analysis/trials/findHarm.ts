// Finds what two copies at once have done worse than a request and its repetition.
//
//     first        SELECT → no row    INSERT    201
//     second       SELECT → no row    INSERT    201      the insert is applied twice,
//     repetition   SELECT → a row               409      although a request that comes later does not make it
//
// Many correct requests have other outcomes at once, such as another status for the loser, so a difference alone is no race. Harm also
// needs a stale read that explains it: one that had the same result in both copies, and another result in the repetition.

import { isDateHash } from '../../model/trace/commandContent.ts';
import type { CalledAccess } from '../databases/races/callers.ts';
import { addsUp } from '../databases/races/harm.ts';
import { hasChanged, isWrite } from '../databases/rowAccesses.ts';
import { hasColumn } from '../databases/statements/statement.ts';
import { alikeIn, type Copy, type Trial, twinOf } from './trials.ts';

/**
 * - `failed`: a copy has failed with a status of 500 or more, unlike the other copy and the repetition.
 * - `appliedTwice`: both have made a write that adds up, and the repetition has not.
 * - `acceptedTwice`: both have succeeded and made a write, and the repetition was refused.
 * - `lostUpdate`: both have written the same value, and the repetition another one.
 */
type HarmKind = 'failed' | 'appliedTwice' | 'acceptedTwice' | 'lostUpdate';

export interface Harm {
  readonly kind: HarmKind;
  /** Of the copy that has written last, or has failed. */
  readonly write: CalledAccess;
  /** The same write of the other copy. */
  readonly otherWrite: CalledAccess;
  /** Of a lost update. */
  readonly column: string;
  /** Undefined if no read explains the harm, as when the check is in memory. */
  readonly read: CalledAccess | undefined;
  readonly otherRead: CalledAccess | undefined;
}

type Symptom = Pick<Harm, 'kind' | 'write' | 'otherWrite' | 'column'>;

/** Of the writes of a copy, only so many are compared. */
const maxWrites = 64;

/** Prefers harm that a read explains. */
export function findHarm(trial: Trial): Harm | undefined {
  const harms = findSymptoms(trial).map((symptom): Harm => {
    const own = ownerOf(trial, symptom.write);
    const other = rivalOf(trial, own);
    const read = findStaleRead(own, other, trial.repetition, symptom);
    return { ...symptom, read, otherRead: read && twinOf(read, own, other) };
  });
  return harms.find(({ read }) => read !== undefined) ?? harms.at(0);
}

/** The most telling first. */
function findSymptoms(trial: Trial): readonly Symptom[] {
  const { first, second, repetition } = trial;
  const failure = findFailure(trial);
  if (failure !== undefined) return [failure];

  const pairs = changesOf(first).flatMap((write) => {
    const twin = twinOf(write, first, second);
    if (twin === undefined || !hasChanged(twin)) return [];
    const [otherWrite, last] = twin.sentNs > write.sentNs ? [write, twin] : [twin, write];
    const repeated = twinOf(write, first, repetition);
    return { write: last, otherWrite, repeated: repeated && hasChanged(repeated) ? repeated : undefined, column: '' };
  });
  // The server has then let each copy pass in its turn, as for a stock of exactly two.
  const isApproved = pairs.some(({ write }) => isGuarded(write));
  const surplus = isApproved ? [] : pairs.filter(({ repeated }) => repeated === undefined);
  const accepted = isRefusedOnlyLater(trial) ? surplus.toSorted((a, b) => Number(isIdempotent(a)) - Number(isIdempotent(b))) : [];
  return [
    ...surplus.filter(({ write }) => addsUp(write)).map((pair) => ({ ...pair, kind: 'appliedTwice' as const })),
    ...accepted.map((pair) => ({ ...pair, kind: 'acceptedTwice' as const })),
    ...pairs.flatMap((pair) => {
      const column = pair.repeated && findLostColumn(pair.write, pair.otherWrite, pair.repeated);
      return column === undefined ? [] : { ...pair, column, kind: 'lostUpdate' as const };
    }),
  ];
}

function findFailure(trial: Trial): Symptom | undefined {
  const failed = [trial.first, trial.second].find(hasFailed);
  if (failed === undefined || hasFailed(rivalOf(trial, failed)) || hasFailed(trial.repetition)) return undefined;
  const other = rivalOf(trial, failed);
  const write = failed.accesses.findLast((each) => isWrite(each) && !hasChanged(each)) ?? failed.accesses.at(-1);
  if (write === undefined) return undefined;
  const changes = changesOf(other);
  const otherWrite = alikeIn(other, write).find(hasChanged) ?? changes.find(({ table }) => table === write.table) ?? changes.at(0);
  return otherWrite && { kind: 'failed', write, otherWrite, column: '' };
}

export function changesOf({ accesses }: Copy): readonly CalledAccess[] {
  return accesses.filter(hasChanged).slice(0, maxWrites);
}

/** Whether the second write has left its rows as the first one has, apart from dates. */
export function isIdempotent({ write, otherWrite }: Pick<Harm, 'write' | 'otherWrite'>): boolean {
  return !addsUp(write) && [...write.assigned].every(([column, hash]) => isDateHash(hash) || otherWrite.assigned.get(column) === hash);
}

export function hasFailed({ status }: Copy): boolean {
  return status >= 500;
}

export function isRefusedOnlyLater({ first, second, repetition }: Trial): boolean {
  const isSuccess = ({ status }: Copy): boolean => status > 0 && status < 400;
  return isSuccess(first) && isSuccess(second) && !isSuccess(repetition);
}

/** Whether the condition of a write tests what it changes, as in `SET stock = stock - 1 WHERE stock > 0`. */
function isGuarded({ statement }: CalledAccess): boolean {
  return statement.isConditional || [...statement.relative].some((column) => hasColumn(statement.tested, column));
}

function findLostColumn(write: CalledAccess, otherWrite: CalledAccess, repeated: CalledAccess): string | undefined {
  if (write.statement.verb !== 'update') return undefined;
  for (const [column, hash] of write.assigned) {
    const isComputedByClient = !write.statement.relative.has(column) && !isDateHash(hash);
    const isEqualAtOnce = otherWrite.assigned.get(column) === hash;
    const differsLater = (repeated.assigned.get(column) ?? hash) !== hash;
    if (isComputedByClient && isEqualAtOnce && differsLater) return column;
  }
  return undefined;
}

/** Of each table, only the last read before the write counts, because a copy can have checked again under a lock. */
function findStaleRead(own: Copy, other: Copy, repetition: Copy, { kind, write }: Symptom): CalledAccess | undefined {
  const reads = own.accesses.filter((each) => !isWrite(each) && each.endedNs <= write.sentNs).reverse();
  const isLikeOther = (read: CalledAccess): boolean => hasSameResult(read, twinOf(read, own, other));
  const stale = reads.filter((read) => {
    const later = twinOf(read, own, repetition);
    const hasSeenOtherCopy = reads.some((each) => each.table === read.table && each.sentNs >= read.sentNs && !isLikeOther(each));
    return later !== undefined && !hasSameResult(read, later) && !hasSeenOtherCopy;
  });
  const ofWrittenTable = stale.find(({ table }) => table === write.table);
  return ofWrittenTable ?? (kind === 'lostUpdate' ? undefined : stale.at(0));
}

function hasSameResult({ content }: CalledAccess, other: CalledAccess | undefined): boolean {
  return content.count === other?.content.count && content.cells.join() === other.content.cells.join();
}

function ownerOf({ first, second }: Trial, access: CalledAccess): Copy {
  return first.requests.includes(access.request) ? first : second;
}

export function rivalOf({ first, second }: Trial, copy: Copy): Copy {
  return copy === first ? second : first;
}
