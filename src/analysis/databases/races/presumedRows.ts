// The one presumption about rows that hashes can't compare: a call that checks some rows, and then writes, writes one of those rows.
//
//     SELECT count(*) WHERE shift = #a AND on_call       UPDATE SET on_call = #no WHERE id = #1       the shift of that row is unknown
//
// If two calls have made the very same check, each write is presumed to change the result of both.

import { isDateHash, type ValueHash } from '../../../model/trace/commandContent.ts';
import { meetsTerm, type Row } from '../conditions.ts';
import { seeSameRows } from '../conflicts.ts';
import { type RowAccess, writtenRowsOf } from '../rowAccesses.ts';
import { isValueTerm, type Term } from '../statements/statement.ts';

/** For a read and a write that perhaps conflict. */
export function isPresumedToCover(read: RowAccess, write: RowAccess): boolean {
  if (seeSameRows(read, write) !== 'yes') return false;
  if (write.statement.verb !== 'insert') return read.statement.isAggregate || read.content.count !== 1;
  const [row] = writtenRowsOf(write);
  const values = row.size === 0 ? write.content.inputs : [...row.values()];
  const sharesValue = values.some((hash) => hash && read.content.inputs.includes(hash));
  return sharesValue && (row.size === 0 || read.condition!.every((term) => fitsNewRow(term, row)));
}

/** `due < now()` or `sum > 1000` can be about other rows than the new one, and are never presumed. */
function fitsNewRow(term: Term<ValueHash>, row: Row): boolean {
  const answer = meetsTerm(row, term, { met: [], changing: [] });
  if (answer !== 'perhaps') return answer === 'yes';
  if (term.kind === 'either') return term.branches.some((branch) => branch.every((each) => fitsNewRow(each, row)));
  // These depend on the default of a column, or on other rows.
  if (isValueTerm(term) || term.kind === 'join' || term.kind === 'subquery') return true;

  const isTime = (column: string): boolean => !row.has(column) || isDateHash(row.get(column)!);
  const isAboutRecentRows = term.kind === 'lower bound' && term.columns.every(isTime);
  // As when a booking looks for those that overlap it.
  const isBoundedByRow = term.values.length > 0 && term.values.every((hash) => [...row.values()].includes(hash));
  const isBoundedByItself = term.columns.some((column) => term.values.includes(row.get(column)!));
  const isOrder = /">"|"<"|"\$gt"|"\$lt"/.test(term.text);
  return isAboutRecentRows || (isBoundedByRow && !(isOrder && isBoundedByItself));
}
