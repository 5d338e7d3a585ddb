// Reads the reply to a command of MongoDB into its content. A document is a row, and its top-level fields are the columns.

import { unknownHash, type ValueHash } from '../../../../model/trace/commandContent.ts';
import { type BsonFields, isFieldName } from './bsonFields.ts';
import { type Draft, maxColumns, maxRows } from './draft.ts';
import type { ValueHasher } from './valueHasher.ts';

// Captured at startup, because the program may replace it.
const toNumber = Number;

export function readMongoResult(hasher: ValueHasher, reply: BsonFields | undefined, draft: Draft): void {
  while (reply?.next()) {
    if (reply.is('n')) draft.count = toNumber(reply.number ?? -1);
    else if (reply.is('cursor') || reply.is('lastErrorObject')) readMongoResult(hasher, reply.enter(), draft);
    else if (reply.is('firstBatch')) readBatch(hasher, reply.enter(), draft);
    else if (reply.is('value')) {
      const document = reply.enter();
      if (document !== undefined) readRows(hasher, [document], draft);
    }
  }
}

function readBatch(hasher: ValueHasher, batch: BsonFields | undefined, draft: Draft): void {
  const documents: (BsonFields | undefined)[] = [];
  let count = 0;
  for (; batch?.next(); count++) if (count < maxRows) documents[count] = batch.enter();
  readRows(hasher, documents, draft);
  if (batch?.isAtEnd) draft.count = count;
}

/** A field that a document lacks is unknown. */
function readRows(hasher: ValueHasher, documents: readonly (BsonFields | undefined)[], draft: Draft): void {
  const names: string[] = [];
  const rows: ValueHash[][] = [];
  for (let row = 0; row < documents.length; row++) rows[row] = readRow(hasher, documents[row], names);
  for (let column = 0; column < names.length; column++) draft.columns += `${names[column]},`;
  for (let row = 0; row < rows.length; row++)
    for (let column = 0; column < names.length; column++) draft.cells[draft.cells.length] = rows[row]![column] ?? unknownHash;
}

/** Adds new columns to `names`. */
function readRow(hasher: ValueHasher, fields: BsonFields | undefined, names: string[]): ValueHash[] {
  const cells: ValueHash[] = [];
  while (fields?.next()) {
    const { name } = fields;
    let column = 0;
    while (column < names.length && names[column] !== name) column++;
    if (column === maxColumns || !isFieldName(name)) continue;
    names[column] = name;
    cells[column] = fields.hash(hasher);
  }
  return cells;
}
