// Looks for evidence that a cycle has done harm. Many correct programs have cycles, so only this makes one a warning.
//
//     the write stores a stale value      SELECT n → 5        the other unit sets n to 6       UPDATE n = 5 + 1
//     it acts on a stale check            SELECT → no row     the other unit inserts it        INSERT
//     an effect is repeated               SELECT → a row      the other unit deletes it        DELETE → no row, INSERT credit
//     a request fails                     SELECT → no row     the other unit inserts it        INSERT → refused, status 500
//
// There is none if the unit has read the rows again, or if the server decides again: in the write, or in a counter that guards it.

import { isCondition, searchedFieldsOf } from '../../../model/facts/resultUses.ts';
import { isDateHash } from '../../../model/trace/commandContent.ts';
import { activityOutcomes } from '../../../model/vocabulary.ts';
import { hasFailed } from '../../attribution/commandFacts.ts';
import { ownerAt } from '../../attribution/owners.ts';
import { conflictOf } from '../conflicts.ts';
import { canInsert, columnOf, hasChanged, type RowAccess, writtenRowsOf } from '../rowAccesses.ts';
import { hasColumn } from '../statements/statement.ts';
import { type CalledAccess, plainName, reaches, type Use, usesOf } from './callers.ts';
import type { Contest } from './contest.ts';
import { assignSame, isRefused } from './dependencies.ts';
import { hasWriteBeside, isClaim, isOf, staleValuesOf, turnedChecksOf } from './reliance.ts';
import type { RowRaceKind } from './rowRace.ts';
import { storesStaleCopy } from './staleCopy.ts';
import type { Units } from './units.ts';

/** `isHarmful` is false if the write has relied on the read, but that can be intended. */
export interface Verdict {
  readonly kind: RowRaceKind;
  readonly column: string;
  readonly isHarmful: boolean;
  readonly mayBeConstrained?: boolean;
}

/** Undefined if nothing shows that the write has relied on the stale read. */
export function judgeHarm(units: Units, contest: Contest): Verdict | undefined {
  const { write } = contest;
  if (write.statement.isConditional) return undefined;
  if (!hasChanged(write)) return judgeLostWrite(units, contest);
  if (contest.overwritten.length > 0) return judgeOverwrite(units, contest);
  if (storesStaleCopy(units, contest)) return harmful('staleCache');
  return contest.isMutual ? judgeSkew(units, contest) : undefined;
}

function harmful(kind: RowRaceKind, column: string = ''): Verdict {
  return { kind, column, isHarmful: true };
}

/** For a write that has had no effect, because the other one was first. */
function judgeLostWrite(units: Units, contest: Contest): Verdict | undefined {
  const { read, write, other } = contest;
  if (!isRefused(units, write)) {
    const hasLostRow = write.statement.verb === 'delete' && other.statement.verb === 'delete' && write.session.commit !== null;
    // Two calls that read through a cache and then clear it send the same commands as two that redeem one token.
    const mayBeCache = write.command.service === 'Redis';
    if (!hasLostRow || !contest.isSameRow || mayBeCache) return undefined;
    return repeatsEffect(units, contest, usesOf(units.trace, read)) ? harmful('usedTwice') : undefined;
  }

  const checks = turnedChecksOf(contest);
  if (repeatsEffect(units, contest, checks)) return harmful('usedTwice');
  const isChecked = contest.change.addsRow && (checks.length > 0 || write.request >= 0) && conflictOf(read, write) !== 'none';
  return isChecked && hasFailedItsOwner(units, write) ? harmful('refusedInsert') : undefined;
}

/**
 * Whether one of these uses of the read has led to something that adds up, and that the other unit has done too. It has not if the
 * source tests the answer to the write, which is the remedy.
 */
function repeatsEffect(units: Units, { read, write, other, call }: Contest, uses: readonly Use[]): boolean {
  if (usesOf(units.trace, write).some(isCondition)) return false;
  const shapes = new Set(units.unitAround(other, write, addsUp).flatMap((each) => (hasChanged(each) ? each.content.shape : [])));
  const isRepeated = ({ content }: CalledAccess): boolean => shapes.has(content.shape) && content.shape !== write.content.shape;
  return units.changesAfter(call, read).some((effect) => isRepeated(effect) && uses.some((use) => causes(units, use, effect)));
}

/** All code between two awaits has one position, so a condition there is not always that of a synchronous statement. */
function causes({ trace }: Units, use: Use, effect: CalledAccess): boolean {
  const isSynchronous = effect.callers.some(({ task, isWaiting }) => task === use.task && !isWaiting);
  return reaches(trace, use, effect) && !(use.isVague && isSynchronous);
}

function hasFailedItsOwner({ trace }: Units, { command, callers, sentNs }: CalledAccess): boolean {
  const owner = ownerAt(trace, callers[0].task, sentNs);
  return hasFailed(trace, command) && owner !== null && activityOutcomes[trace.spans.outcome[owner.span]] === 'failed';
}

/** For two writes of the same columns of one row. */
function judgeOverwrite(units: Units, contest: Contest): Verdict | undefined {
  const { write, other } = contest;
  const isGuarded = [...other.statement.assigned.keys()].some(
    (column) => contest.change.columns.includes(column) && write.named[0]?.has(column),
  );
  if (isGuarded) return undefined;
  const lost = contest.overwritten.find((column) => isLost(contest, column));
  if (lost !== undefined) return harmful('lostUpdate', lost);
  return judgeStaleCheck(units, contest) ?? judgeWholeRow(contest);
}

function isLost(contest: Contest, column: string): boolean {
  const { read, write, other, change } = contest;
  if (write.statement.relative.has(column)) return false;
  const passed = contest.uses.filter((use) => !isCondition(use));
  const isPutBack = change.row?.has(column) === true && write.assigned.get(column) === change.row.get(column);
  if (isPutBack) return passed.some((use) => use.column === undefined || isOf(read, use, column));

  // Two calls that merge the same change into an object lose nothing.
  const isSame = assignSame(write, other, column);
  const isChangedCopy = (use: Use): boolean => use.kind === 'computed' || (use.kind === 'merged' && !isSame);
  if (passed.some((use) => isOf(read, use, column) && isChangedCopy(use))) return true;
  // As in `turnout = voters.length`: both have derived the same number from a list that each makes longer.
  const isDerived = (use: Use): boolean => use.kind !== 'merged' && [...write.statement.relative].some((each) => isOf(read, use, each));
  return isSame && !isDateHash(write.assigned.get(column)!) && staleValuesOf(contest).some(isDerived);
}

/** As in `account.withdraw(sum)`: a function has got the whole row, and which columns it computes with is unknown. */
function judgeWholeRow({ write, change, overwritten, uses, call }: Contest): Verdict | undefined {
  const isInCallee = write.callers[0].task !== call;
  const handsOverRow = ({ kind, column }: Use): boolean =>
    column === undefined && (kind === 'computed' || (kind === 'copied' && isInCallee));
  if (!uses.some(handsOverRow)) return undefined;
  const column = overwritten.find((each) => change.row?.has(each) && write.assigned.has(each) && !isDateHash(write.assigned.get(each)!));
  return column === undefined ? undefined : { kind: 'lostUpdate', column, isHarmful: false };
}

function judgeStaleCheck(units: Units, contest: Contest): Verdict | undefined {
  const { write, overwritten } = contest;
  if (overwritten.some((column) => hasColumn(write.statement.tested, column))) return undefined;
  // The answer to a write can be the real check, as that of `INCR` is.
  const hasAnswer =
    write.command.service === 'Redis' || write.content.columns.some((name) => hasColumn(overwritten, columnOf(write.statement, name)));
  if ((hasAnswer && usesOf(units.trace, write).some(isCondition)) || units.refusedShapes.has(write.content.shape)) return undefined;

  const verdicts = overwritten.flatMap((column) => judgeCheckOf(units, contest, column) ?? []);
  return verdicts.find((each) => each.isHarmful) ?? verdicts.at(0);
}

function judgeCheckOf(units: Units, contest: Contest, column: string): Verdict | undefined {
  const { read, write, other, change } = contest;
  // An upsert that adds to a value is right whether or not its row exists.
  const addsRow = change.addsRow && !write.statement.relative.has(column);
  const ofColumn = { ...contest, change: { ...change, columns: [column], addsRow } };
  // The condition of a read that claims a row is a check too, and any use of the result relies on that.
  const checks = isClaim(ofColumn) ? contest.uses : turnedChecksOf(ofColumn);
  if (checks.length === 0) return undefined;
  if (hasFurtherEffect(units, contest, checks)) {
    // The server computes the new number, so a constraint on it would have the last word.
    const hasConstraints = write.command.service !== 'Redis' && write.command.service !== 'MongoDB';
    return { ...harmful('staleCheck', column), mayBeConstrained: hasConstraints && write.statement.relative.has(column) };
  }
  if (read.command.service === 'Redis') return { kind: read.content.count === 0 ? 'filledTwice' : 'staleCheck', column, isHarmful: false };

  // Setting a flag twice does no harm.
  const isExact = read.named[0].has(column) || checks.some((use) => use.kind !== 'compared' && isOf(read, use, column));
  const differs = [...write.assigned].some(([name, hash]) => !isDateHash(hash) && (other.assigned.get(name) ?? hash) !== hash);
  return { kind: 'staleCheck', column, isHarmful: isExact && differs };
}

/** Whether the check has led to something that adds up, such as a new row, or to the release of the key as a lock. */
function hasFurtherEffect(units: Units, contest: Contest, checks: readonly Use[]): boolean {
  const { read, write, call } = contest;
  if (hasIncrement(write)) return true;
  const isRedis = write.command.service === 'Redis';
  const isRelease = (change: CalledAccess): boolean =>
    isRedis && change.statement.verb === 'delete' && conflictOf(change, write) === 'same row';
  // A function that claims a row returns it, and its caller acts on it.
  const decisive = !isRedis && isClaim(contest) ? usesOf(units.trace, read) : checks;
  const changes = [...new Set([call, ...decisive.map(({ task }) => task)])].flatMap((task) => units.changesAfter(task, read));
  return changes.some((change) => (addsUp(change) || isRelease(change)) && decisive.some((use) => causes(units, use, change)));
}

/** For two units that have each missed the write of the other, and have written different rows or columns. */
function judgeSkew(units: Units, contest: Contest): Verdict | undefined {
  const { read, write, other, change } = contest;
  const areInserts = canInsert(write) && canInsert(other) && change.addsRow;
  // Which row of a longer result the source has used is unknown.
  const isOfChangedRow = read.statement.isAggregate || read.content.count <= 1;
  const needsSomeRows = contest.uses.some(({ isForZero, isVague }) => isForZero === false && !isVague);
  const isTurned = (use: Use): boolean => {
    // That there are some rows still holds with one more, and can hold with one less.
    if (read.statement.isCount && (use.isForZero === false || (use.isVague && needsSomeRows))) return false;
    if (isAboutAmount(read, use) && isBehindCounter(units, contest)) return false;
    const searched = searchedFieldsOf(use);
    return searched === undefined ? isOfChangedRow || use.column === undefined : areInserts && agreeIn(searched, write, other);
  };
  const checks = turnedChecksOf(contest).filter(isTurned);
  if (checks.length > 0) return harmful(areInserts ? 'insertedTwice' : 'writeSkew');

  const computed = staleValuesOf(contest).filter(({ kind }) => kind === 'computed');
  if (areInserts) return computed.some((use) => isSameNumber(contest, use)) ? harmful('nextNumber') : undefined;
  const isStored = computed.length > 0 && !canInsert(write) && !hasWriteBeside(units, write);
  return isOfChangedRow && isStored ? harmful('writeSkew') : undefined;
}

/** Whether a check compares a number with a limit. Otherwise it asks whether something exists, or has a certain value. */
function isAboutAmount({ statement }: RowAccess, { kind, column, isForZero }: Use): boolean {
  const isNumberOfRows = statement.isCount || (!statement.isAggregate && column === undefined);
  return kind === 'compared' && !(isNumberOfRows && isForZero !== undefined);
}

/**
 * Whether the unit has changed a counter after its read, with a condition on it, or with an answer that has decided about the write or
 * its commit. The server can then have kept the limit, so that the read was only a first look.
 */
function isBehindCounter(units: Units, { read, write }: Contest): boolean {
  const { block } = write.session;
  const decides = (counter: CalledAccess): boolean => {
    const { relative, tested } = counter.statement;
    const isBefore = counter.sentNs < write.sentNs;
    if (!isBefore && (block === undefined || counter.session.block !== block)) return false;
    if ([...relative].some((column) => hasColumn(tested, column))) return true;
    const checks = usesOf(units.trace, counter).filter(isCondition);
    return checks.some((use) => !isBefore || reaches(units.trace, use, write));
  };
  const changes = write.callers.flatMap(({ task }) => units.changesAfter(task, read));
  return changes.some((each) => each.command !== write.command && hasIncrement(each) && decides(each));
}

/** Whether two new rows have equal values in the fields by which a callback searches, so that each would have found the other. */
function agreeIn(fields: readonly string[], write: RowAccess, other: RowAccess): boolean {
  const [row] = writtenRowsOf(write);
  const [otherRow] = writtenRowsOf(other);
  const searched = [...row.keys()].filter((column) => fields.map(plainName).includes(plainName(column)));
  return searched.length > 0 && searched.every((column) => otherRow.get(column) === row.get(column));
}

/** Whether both rows have got the value that the use computes. A count has no column, so it can be any that is no key of the read. */
function isSameNumber({ read, write, other }: Contest, { column }: Use): boolean {
  const [row] = writtenRowsOf(write);
  const [otherRow] = writtenRowsOf(other);
  const columns = column ? [column] : read.statement.isAggregate ? [...write.statement.inserted[0].keys()] : [];
  return columns.some((name) => !read.named[0].has(name) && row.has(name) && row.get(name) === otherRow.get(name));
}

/** Whether a write has another effect if it is made twice. Redis is left out, because a cache counts its misses there. */
export function addsUp(write: RowAccess): boolean {
  return write.command.service !== 'Redis' && (write.statement.verb === 'insert' || hasIncrement(write));
}

function hasIncrement({ statement }: RowAccess): boolean {
  return statement.relative.size > statement.idempotent.size;
}
