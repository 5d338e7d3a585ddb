// Tells what a write changes in the result of a read, if the read comes first.

import { meets, type Row } from '../conditions.ts';
import { selectsWrittenRow } from '../conflicts.ts';
import { columnOf, type RowAccess, resultOf } from '../rowAccesses.ts';
import { hasColumn } from '../statements/statement.ts';

export interface Change {
  /** The row of the result that the write is about; undefined if the result does not show it. */
  readonly row: Row | undefined;
  /** Those that the read has returned, counted or tested, and that get another value. */
  readonly columns: readonly string[];
  /** Whether the result can gain a row, and whether it can lose one. */
  readonly addsRow: boolean;
  readonly removesRow: boolean;
}

/** For two accesses that conflict. `read` can also be a write, whose condition is then the read. Undefined if nothing changes. */
export function changeOf(read: RowAccess, write: RowAccess): Change | undefined {
  const { verb } = write.statement;
  if (verb === 'insert') return { row: undefined, columns: [], addsRow: true, removesRow: false };
  const row = rowOf(read, write);
  const hasRows = row !== undefined || read.content.count !== 0;
  if (verb === 'delete') return hasRows ? { row, columns: [], addsRow: false, removesRow: true } : undefined;

  const isChanged = (column: string): boolean => row?.has(column) !== true || row.get(column) !== write.assigned.get(column);
  const columns = columnsReadBy(read, write).filter(isChanged);
  const joins = selectsWrittenRow(read, write);
  const addsRow = row === undefined && joins !== 'no';
  const removesRow = hasRows && joins !== 'yes' && columns.some((column) => hasColumn(read.statement.tested, column));
  return addsRow || (hasRows && columns.length > 0) ? { row, columns, addsRow, removesRow } : undefined;
}

/** Those that an update assigns, and that a read returns, counts or tests. */
export function columnsReadBy(read: RowAccess, update: RowAccess): readonly string[] {
  const { verb, tested, returnsAll, aliases } = read.statement;
  const assigned = [...update.statement.assigned.keys()];
  if (verb !== 'read') return assigned.filter((column) => hasColumn(tested, column));
  if (returnsAll || aliases.get('*') === '*') return assigned;
  const used = [...tested, ...aliases.values(), ...read.content.columns.map((name) => columnOf(read.statement, name))];
  return assigned.filter((column) => hasColumn(used, column));
}

/** The row of a read's result that an update or a delete selects. */
export function rowOf(read: RowAccess, write: RowAccess): Row | undefined {
  const rows = read.statement.verb === 'read' ? resultOf(read) : [];
  const knowledge = { met: read.condition ?? [], changing: [] };
  const answerFor = (row: Row): string => (write.condition === null ? 'perhaps' : meets(row, write.condition, knowledge));
  const named = rows.find((row) => answerFor(row) === 'yes');
  return named ?? (rows.length === 1 && answerFor(rows[0]) === 'perhaps' ? rows[0] : undefined);
}
