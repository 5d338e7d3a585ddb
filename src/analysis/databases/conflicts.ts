// Says whether two commands conflict: whether they use the same row, and at least one of them writes or locks it.
//
//     SELECT … WHERE mail = #a → id #1      UPDATE … WHERE id = #1                   same row: the result meets the other condition
//     SELECT … WHERE mail = #a → id #1      UPDATE … WHERE id = #2                   none: the whole result is known
//     SELECT … WHERE mail = #a → no row     INSERT … (mail) VALUES (#a)              same row: the new row meets the condition
//     UPDATE … WHERE org = #7 AND id = ?    UPDATE … WHERE org = #7 AND id = ?       perhaps: a part of the key is unknown
//     UPDATE a.users WHERE id = #1          UPDATE b.users WHERE id = #1             none: the schemas differ
//     UPDATE … WHERE id = #1 as role #a     UPDATE … WHERE id = #1 as role #b        perhaps: a policy can give each its own rows
//
// Races, locks, `why`, `diff` and the search all ask here.

import { nullHash } from '../../model/trace/commandContent.ts';
import type { Command } from '../../model/trace/commands.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { tableOf } from '../attribution/commandFacts.ts';
import { type Answer, anyOf, type Knowledge, meets, type Row } from './conditions.ts';
import {
  accessesByCommand,
  canInsert,
  hasWholeResult,
  hasWritten,
  isWrite,
  type RowAccess,
  resultOf,
  writtenRowsOf,
} from './rowAccesses.ts';
import { hasColumn } from './statements/statement.ts';

export type Conflict = 'same row' | 'perhaps' | 'none';

const conflicts: Readonly<Record<Answer, Conflict>> = { yes: 'same row', perhaps: 'perhaps', no: 'none' };

/** Without their statements, as at level `watch`, two commands on one table perhaps conflict. */
export function conflictOfCommands(trace: Trace, a: Command, b: Command): Conflict {
  if (a.service !== b.service || a.peer !== b.peer) return 'none';
  const ofA = accessesByCommand(trace).get(a);
  const ofB = accessesByCommand(trace).get(b);
  if (ofA !== undefined && ofB !== undefined) return conflicts[anyOf(ofA.flatMap((each) => ofB.map((other) => isInConflict(each, other))))];

  const areReads = a.role === 'read' && b.role === 'read';
  const usesData = ({ role }: Command): boolean => role === 'read' || role === 'write';
  if (areReads || !usesData(a) || !usesData(b)) return 'none';
  const tables = [tableOf(trace, a), tableOf(trace, b)];
  return tables[0] === tables[1] || tables.includes('') ? 'perhaps' : 'none';
}

export function conflictOf(a: RowAccess, b: RowAccess): Conflict {
  return conflicts[isInConflict(a, b)];
}

function isInConflict(a: RowAccess, b: RowAccess): Answer {
  if (a.table !== b.table || !(isExclusive(a) || isExclusive(b))) return 'no';
  const areAlike = seeSameRows(a, b);
  if (areAlike === 'no') return 'no';
  const answer = shareRow(a, b);
  return answer === 'yes' ? areAlike : answer;
}

function isExclusive({ statement }: RowAccess): boolean {
  return statement.verb !== 'read' || statement.lock === 'exclusive';
}

/** For two accesses of tables with one name: whether a key means the same row for both. */
export function seeSameRows(a: RowAccess, b: RowAccess): Answer {
  const answer = isSameSchema(a.schema, b.schema);
  return answer === 'yes' && a.session.state !== b.session.state ? 'perhaps' : answer;
}

function isSameSchema(a: string, b: string): Answer {
  if (a === b || startsPath(a, b) || startsPath(b, a)) return 'yes';
  const isTemporary = a.startsWith('temporary ') || b.startsWith('temporary ');
  return !isTemporary && (a.startsWith('?') || b.startsWith('?')) ? 'perhaps' : 'no';
}

/** A table that exists in the first schema of a search path hides those of the others. */
function startsPath(schema: string, path: string): boolean {
  return !schema.startsWith('?') && `${path},`.startsWith(`?${schema},`);
}

function shareRow(a: RowAccess, b: RowAccess): Answer {
  if (a.statement.verb === 'lock' || b.statement.verb === 'lock') return 'yes';
  if (a.condition === null && b.condition === null) return shareUniqueKey(a, b);
  return anyOf([shareOldRow(a, b), selectsWrittenRow(a, b), selectsWrittenRow(b, a)]);
}

/** For a row that both have selected. Either of them can show that there is none. */
function shareOldRow(a: RowAccess, b: RowAccess): Answer {
  if (a.condition === null || b.condition === null) return 'no';
  const answers = [selectsOldRow(a, b), selectsOldRow(b, a)];
  return answers.includes('no') ? 'no' : anyOf(answers);
}

/** Whether the condition of `selector` covers a row that `finder` has found. */
function selectsOldRow(selector: RowAccess, finder: RowAccess): Answer {
  const knowledge: Knowledge = {
    met: finder.condition!,
    changing: [...selector.statement.assigned.keys(), ...finder.statement.assigned.keys()],
  };
  const answersFor = (rows: readonly Row[]): readonly Answer[] => rows.map((row) => meets(row, selector.condition!, knowledge));
  const ofNamed = answersFor(finder.named);
  if (anyOf(ofNamed) === 'no') return 'no';
  const byCondition = isAmongFound(finder, ofNamed) ? 'yes' : 'perhaps';
  if (isWrite(finder)) return byCondition;

  const byResult = anyOf(answersFor(resultOf(finder)));
  if (byResult === 'yes') return 'yes';
  return byResult === 'no' && hasWholeResult(finder) && !mayHaveRemovedRow(selector, finder) ? 'no' : byCondition;
}

/** `answers`: for each row that its condition names. If it has found fewer rows than it names, it is unknown which. */
function isAmongFound(access: RowAccess, answers: readonly Answer[]): boolean {
  const found = canInsert(access) && hasWritten(access) ? answers.length : access.content.count;
  const others = answers.filter((answer) => answer !== 'yes').length;
  return !access.statement.isAggregate && Math.min(found, answers.length) > others;
}

/** A result that lacks a row proves nothing if this write can have taken that row out of it. */
function mayHaveRemovedRow(write: RowAccess, read: RowAccess): boolean {
  return write.sentNs < read.endedNs && (write.statement.verb === 'delete' || changesCondition(write, read));
}

/** Whether a write sets a column that the condition of another access tests. */
function changesCondition(write: RowAccess, selector: RowAccess): boolean {
  for (const column of write.statement.assigned.keys()) if (hasColumn(selector.statement.tested, column)) return true;
  return false;
}

/** Whether a write adds or moves a row to those that `selector` selects. */
export function selectsWrittenRow(selector: RowAccess, write: RowAccess): Answer {
  const { condition } = selector;
  if (condition === null || !(canInsert(write) || changesCondition(write, selector))) return 'no';
  const answer = anyOf(writtenRowsOf(write).map((row) => meets(row, condition, { met: [], changing: [] })));
  const hasNoRow = !canInsert(write) && write.content.count === 0;
  return hasNoRow && answer === 'yes' ? 'perhaps' : answer;
}

/** No command shows which columns are unique. Two upserts are about one row if they agree in all that they don't update. */
function shareUniqueKey(a: RowAccess, b: RowAccess): Answer {
  const rowsOfA = writtenRowsOf(a);
  const rowsOfB = writtenRowsOf(b);
  if (a.statement.verb === 'update' && a.statement === b.statement) {
    const kept = [...a.statement.inserted[0].keys()].filter((column) => !a.statement.assigned.has(column));
    const isEqual = (column: string): boolean => rowsOfA[0].has(column) && rowsOfA[0].get(column) === rowsOfB[0].get(column);
    if (kept.length > 0 && kept.every(isEqual)) return 'yes';
  }
  const isUnknown = [...rowsOfA, ...rowsOfB].some((row) => row.size === 0);
  return isUnknown || rowsOfA.some((row) => rowsOfB.some((other) => shareValue(row, other))) ? 'perhaps' : 'no';
}

function shareValue(a: Row, b: Row): boolean {
  for (const [column, hash] of a) if (hash !== nullHash && b.get(column) === hash) return true;
  return false;
}
