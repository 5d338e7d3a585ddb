// Decides by their hashes whether two statements are about the same row.

import { agree, type Row, type RowAccess, resultOf } from '../rowAccesses.ts';

/** The row of a read's result that an update or a delete names. */
export function rowOf(read: RowAccess, write: RowAccess): Row | undefined {
  if (read.table !== write.table || read.statement.isAggregate) return undefined;
  const isOfWholeTable = write.statement.tested.size === 0;
  const keys = [...write.keys.keys()];
  return resultOf(read).find((row) => agree(write.keys, row) && (isOfWholeTable || keys.some((key) => row.has(key))));
}

/** Whether the read would have returned an inserted row: its condition has a value of that row, and contradicts none. */
export function wouldReturn(read: RowAccess, insert: RowAccess): boolean {
  const { tested } = read.statement;
  if (tested.size === 0) return true;
  const namesColumns = insert.statement.assigned.size > 0;
  const values = namesColumns ? [...tested].map((column) => insert.assigned.get(column)) : insert.content.inputs;
  return agree(read.keys, insert.assigned) && values.some((hash) => hash && read.content.inputs.includes(hash));
}

/** Whether both writes are known to set a column to one value. */
export function assignSame(a: RowAccess, b: RowAccess, column: string): boolean {
  return a.assigned.has(column) && a.assigned.get(column) === b.assigned.get(column);
}

/** Whether a write has another effect if it is made twice. Redis is left out, because a cache counts its misses there. */
export function addsUp({ statement, command }: RowAccess): boolean {
  return command.service !== 'Redis' && (statement.verb === 'insert' || statement.relative.size > 0);
}
