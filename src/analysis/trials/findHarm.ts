// Finds what two copies at once have done worse than a request and its repetition.
//
//     first        SELECT → no row    INSERT    201
//     second       SELECT → no row    INSERT    201      the insert is applied twice,
//     repetition   SELECT → a row               409      although a request that comes later does not make it
//
// Many correct requests have other outcomes at once, such as another status for the loser, so a difference alone is no race. Harm also
// needs a stale check that explains it: a statement that had the same result in both copies, and another result in the repetition. That
// is mostly a read, but it can be a write, as an `UPDATE` that finds no row.

import { isCondition } from '../../model/facts/resultUses.ts';
import { isDateHash } from '../../model/trace/commandContent.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { hasFailed } from '../attribution/commandFacts.ts';
import { conflictOf } from '../databases/conflicts.ts';
import { type Use, usesOf } from '../databases/races/callers.ts';
import { addsUp } from '../databases/races/harm.ts';
import { isWrite, type RowAccess } from '../databases/rowAccesses.ts';
import { hasColumn } from '../databases/statements/statement.ts';
import { isCalled } from './copyAccesses.ts';
import { alikeIn, type Copy, rivalOf, type Trial, twinOf } from './trials.ts';

/**
 * - `failed`: a copy has had the status 500, or no answer, and the repetition has not failed for that reason.
 * - `appliedTwice`: both have made a write that adds up, and the repetition has not.
 * - `leftTwice`: both have replaced rows, and the repetition has found those of both.
 * - `acceptedTwice`: both have succeeded and made a write, and the repetition was refused.
 * - `lostUpdate`: both have written the same value, and the repetition another one.
 */
type HarmKind = 'failed' | 'appliedTwice' | 'leftTwice' | 'acceptedTwice' | 'lostUpdate';

export interface Harm {
  readonly kind: HarmKind;
  /** Of the copy that has written last, or has failed. */
  readonly write: RowAccess;
  /** The same write of the other copy. */
  readonly otherWrite: RowAccess;
  /** Of a lost update. */
  readonly column: string;
  /** The stale check. Undefined if none explains the harm, as when the check is in memory. */
  readonly read: RowAccess | undefined;
  readonly otherRead: RowAccess | undefined;
}

type Symptom = Pick<Harm, 'kind' | 'write' | 'otherWrite' | 'column'>;

/** A change that both copies have made. */
interface Pair extends Omit<Symptom, 'kind'> {
  /** Undefined unless the repetition has made it too. */
  readonly repeated: RowAccess | undefined;
}

/** Prefers harm that a check explains. */
export function findHarm(trace: Trace, trial: Trial): Harm | undefined {
  const failure = findFailure(trace, trial);
  if (failure !== undefined || !trial.steps.has('completed')) return failure;

  const harms = findSymptoms(trace, trial).map((symptom) => explain(trace, trial, symptom));
  return harms.find(({ read }) => read !== undefined) ?? harms.at(0);
}

function explain(trace: Trace, trial: Trial, symptom: Symptom): Harm {
  const own = trial.first.accesses.includes(symptom.write) ? trial.first : trial.second;
  const other = rivalOf(trial, own);
  const check = findStaleCheck(own, other, trial.repetition, symptom);
  const read = check && (symptom.kind !== 'lostUpdate' || mayBeComputedFrom(trace, check, symptom.column)) ? check : undefined;
  return { ...symptom, read, otherRead: read && twinOf(read, own, other) };
}

function findFailure(trace: Trace, trial: Trial): Harm | undefined {
  for (const own of [trial.first, trial.second].filter(isUnhandled)) {
    const other = rivalOf(trial, own);
    const refused = own.accesses.find(({ command }) => hasFailed(trace, command));
    const write = refused ?? own.accesses.at(-1);
    const otherWrite = write && findRivalWrite(other, write);
    if (write === undefined || otherWrite === undefined) continue;
    const symptom: Symptom = { kind: 'failed', write, otherWrite, column: '' };
    if (!isFailure(other) && !isFailure(trial.repetition)) return explain(trace, trial, symptom);

    // The failure has also hit the others: it has ended the process, or a transaction that they share. Then the copy's own check must show
    // that a later request would not have come so far.
    const hasRepeatedWrite = alikeIn(trial.repetition, write).length > 0;
    const read = own.accesses.findLast((each) => !isWrite(each) && each.endedNs <= write.sentNs && conflictOf(each, otherWrite) !== 'none');
    if (refused && read?.content.count === 0 && !hasRepeatedWrite) return { ...symptom, read, otherRead: twinOf(read, own, other) };
  }
  return undefined;
}

function findRivalWrite({ changes }: Copy, write: RowAccess): RowAccess | undefined {
  const ofTable = changes.filter(({ table }) => table === write.table);
  return ofTable.find(({ content }) => content.shape === write.content.shape) ?? ofTable.at(0) ?? changes.at(0);
}

/** The most telling first. */
function findSymptoms(trace: Trace, trial: Trial): readonly Symptom[] {
  const { first, second, repetition } = trial;
  const pairs = first.changes.flatMap((change): readonly Pair[] => {
    const changeOf = (copy: Copy): RowAccess | undefined => copy.changes.find((each) => each === twinOf(change, first, copy));
    const twin = changeOf(second);
    if (twin === undefined) return [];
    const [otherWrite, write] = twin.sentNs > change.sentNs ? [change, twin] : [twin, change];
    return [{ write, otherWrite, repeated: changeOf(repetition), column: '' }];
  });
  // The server has then let each copy pass in its turn, as for a stock of exactly two.
  const isApproved = pairs.some(({ write }) => isGuardedCounter(trace, write));
  const surplus = isApproved ? [] : pairs.filter(({ repeated }) => repeated === undefined);
  const accepted = isRefusedOnlyLater(trial) ? surplus.toSorted((a, b) => Number(isIdempotent(a)) - Number(isIdempotent(b))) : [];
  const as = (kind: HarmKind, found: readonly Pair[]): readonly Symptom[] => found.map((pair) => ({ ...pair, kind }));
  const withLostColumn = pairs.map((pair) => ({ ...pair, column: findLostColumn(pair) })).filter(({ column }) => column !== '');
  return [
    ...as(
      'appliedTwice',
      surplus.filter(({ write }) => addsUp(write)),
    ),
    ...as(
      'leftTwice',
      pairs.filter((pair) => hasFoundRowsOfBoth(repetition, pair)),
    ),
    ...as('acceptedTwice', accepted),
    ...as('lostUpdate', withLostColumn),
  ];
}

/** Whether the second write has had the same values as the first one, apart from dates, and adds nothing. */
export function isIdempotent({ write, otherWrite }: Pick<Harm, 'write' | 'otherWrite'>): boolean {
  return !addsUp(write) && write.content.inputs.every((hash, at) => isDateHash(hash) || otherWrite.content.inputs[at] === hash);
}

/** A program chooses the other statuses of failures, such as 503 for a lock that is taken. */
function isUnhandled({ status }: Copy): boolean {
  return status === 500 || status === 0;
}

export function isFailure({ status }: Copy): boolean {
  return status >= 500 || status === 0;
}

export function isRefusedOnlyLater({ first, second, repetition }: Trial): boolean {
  const isSuccess = ({ status }: Copy): boolean => status > 0 && status < 400;
  return isSuccess(first) && isSuccess(second) && !isSuccess(repetition);
}

/** As in `SET stock = stock - 1 WHERE stock > 0`, or in an `INCR` whose answer the source tests. */
function isGuardedCounter(trace: Trace, write: RowAccess): boolean {
  const { relative, tested } = write.statement;
  const isAnswerTested = isCalled(write) && usesOf(trace, write).some(isCondition);
  return [...relative].some((column) => isAnswerTested || hasColumn(tested, column));
}

/** Whether the repetition has deleted the rows of both copies before it has inserted its own. */
function hasFoundRowsOfBoth(repetition: Copy, { write, otherWrite, repeated }: Pair): boolean {
  if (write.statement.verb !== 'insert' || repeated === undefined) return false;
  const ofTable = repetition.changes.filter(({ table }) => table === write.table);
  const countOf = (accesses: readonly RowAccess[]): number => accesses.reduce((sum, { content }) => sum + content.count, 0);
  const deleted = countOf(ofTable.filter(({ statement, sentNs }) => statement.verb === 'delete' && sentNs < repeated.sentNs));
  const inserted = countOf(ofTable.filter(({ statement }) => statement.verb === 'insert'));
  return write.content.count === otherWrite.content.count && deleted === 2 * inserted;
}

/** Empty if there is none. */
function findLostColumn({ write, otherWrite, repeated }: Pair): string {
  if (write.statement.verb !== 'update' || repeated === undefined) return '';
  for (const [column, hash] of write.assigned) {
    const isComputedByClient = !write.statement.relative.has(column) && !isDateHash(hash);
    const isEqualAtOnce = otherWrite.assigned.get(column) === hash;
    const differsLater = (repeated.assigned.get(column) ?? hash) !== hash;
    if (isComputedByClient && isEqualAtOnce && differsLater) return column;
  }
  return '';
}

/** A reading of the clock is equal at once and differs later too, so the source must pass the column on, or its whole row. */
function mayBeComputedFrom(trace: Trace, read: RowAccess, column: string): boolean {
  const passesOn = (use: Use): boolean => !isCondition(use) && (use.column === undefined || use.column === column);
  return isCalled(read) && usesOf(trace, read).some(passesOn);
}

/** Of each table, only the last check before the write counts, because a copy can have checked again under a lock. */
function findStaleCheck(own: Copy, other: Copy, repetition: Copy, { kind, write }: Symptom): RowAccess | undefined {
  const earlier = own.accesses.filter((each) => each.endedNs <= write.sentNs).reverse();
  const differsLater = (check: RowAccess): boolean => {
    const later = twinOf(check, own, repetition);
    return later !== undefined && !hasSameResult(check, later);
  };
  if (kind === 'leftTwice') return earlier.find((each) => each.table === write.table && each.statement.verb === 'delete');

  const hasSeenOtherCopy = (check: RowAccess): boolean =>
    earlier.some(
      (each) =>
        !isWrite(each) && each.table === check.table && each.sentNs >= check.sentNs && !hasSameResult(each, twinOf(each, own, other)),
    );
  const isStale = (check: RowAccess): boolean =>
    differsLater(check) && hasSameResult(check, twinOf(check, own, other)) && !hasSeenOtherCopy(check);
  const stale = earlier.filter((each) => !isWrite(each) || each.content.count === 0).filter(isStale);
  const ofWrittenTable = stale.find(({ table }) => table === write.table);
  if (ofWrittenTable !== undefined || kind === 'lostUpdate') return ofWrittenTable;
  // Postgres decides `INSERT … WHERE NOT EXISTS` by a snapshot, so such a write is its own check.
  const isOwnCheck = write.statement.isConditional && write.command.service === 'Postgres' && isStale(write);
  return isOwnCheck ? write : stale.at(0);
}

function hasSameResult({ content }: RowAccess, other: RowAccess | undefined): boolean {
  return content.count === other?.content.count && content.cells.join() === other.content.cells.join();
}
