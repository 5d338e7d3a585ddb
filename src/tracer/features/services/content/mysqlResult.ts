// Reads the answer to one command of MySQL into its content.

import type { ValueHash } from '../../../../model/trace/commandContent.ts';
import { textOf } from '../decoder.ts';
import { clearResult, type Draft, isIdentifier, markUnreadable, maxColumns, maxRows, type SqlShape } from './draft.ts';
import { MysqlValues, unsigned, type ValueType } from './mysqlValues.ts';
import type { ValueHasher } from './valueHasher.ts';

/** A prepared statement outlives its commands, which may omit the types of its parameters and its columns. */
export interface MysqlStatement {
  readonly shape: SqlShape;
  readonly isPrepared: boolean;
  parameters: number;
  parameterTypes: readonly ValueType[];
  hasLongData: boolean;
  columnNames: string;
  columnTypes: ValueType[];
}

export interface MysqlSession {
  readonly hasher: ValueHasher;
  readonly prepared: Map<number, MysqlStatement>;
  database: ValueHash;
}

const unsignedFlag = 32;
/** In the definition of a column. MariaDB can add a text before the type. */
const typeFromEnd = 6;
/** At the start of the map of nulls in a binary row. */
const reservedBits = 2;

export class MysqlResult {
  readonly statement: MysqlStatement;
  /** Undefined if the command runs no statement, or is not recorded. */
  readonly draft: Draft | undefined;
  /** The database that the command selects. */
  nextDatabase: ValueHash | undefined;
  readonly #session: MysqlSession;
  #skippedDefinitions = 0;
  #width = 0;
  #rows = 0;
  #results = 0;
  #count = -1;

  constructor(session: MysqlSession, statement: MysqlStatement, draft?: Draft) {
    this.#session = session;
    this.statement = statement;
    this.draft = draft;
  }

  /** The definitions of the parameters precede those of the columns. */
  prepared(id: number, parameters: number): void {
    this.#session.prepared.set(id, this.statement);
    this.statement.parameters = this.#skippedDefinitions = parameters;
  }

  ok(bytes: Buffer, start: number, end: number): void {
    this.#results++;
    this.#count = new MysqlValues(this.#session.hasher, bytes, start + 1, end).variableInteger();
  }

  beginColumns(width: number, hasDefinitions: boolean): void {
    this.#results++;
    this.#width = width;
    if (!hasDefinitions) return;
    this.statement.columnNames = '';
    this.statement.columnTypes = [];
  }

  definition(bytes: Buffer, start: number, end: number): void {
    const { shape, columnTypes } = this.statement;
    if (this.#skippedDefinitions-- > 0 || !shape.hasData || columnTypes.length >= maxColumns) return;
    // Its texts are the catalog, the schema, and the alias and the name of its table and of itself.
    const fields = new MysqlValues(this.#session.hasher, bytes, start, end);
    fields.skipText();
    const hasSchema = fields.skipText() > 0;
    fields.skipText();
    const hasTable = fields.skipText() > 0;
    const length = fields.skipText();
    const name = fields.at > end ? '' : textOf(bytes, fields.at - length, fields.at);
    fields.at = end - typeFromEnd;
    const code = fields.integer(1);
    columnTypes[columnTypes.length] = (fields.integer(2) & unsignedFlag) === 0 ? code : code + unsigned;
    this.statement.columnNames += `${this.#safeName(name, hasSchema && hasTable)},`;
  }

  /** The server names a computed column after its text, so `SELECT 'ann'` has the column `ann`. Of `count(*)`, this keeps `count`. */
  #safeName(name: string, isStored: boolean): string {
    const { text, slots } = this.statement.shape;
    const word = isStored ? name : name.split('(', 1)[0]!;
    if (!isIdentifier(word)) return '';
    const isSpelled = text.includes(word);
    if (isStored && isSpelled) return word;
    if (!isStored && !isSpelled) return '';
    const hash = this.#session.hasher.ofLatin1(name);
    for (let at = 0; at < slots.length; at++) if (slots[at]!.literal === hash) return '';
    return word;
  }

  row(bytes: Buffer, start: number, end: number): void {
    if (this.#rows++ >= maxRows || this.draft === undefined) return;
    const { cells } = this.draft;
    const { columnTypes, isPrepared } = this.statement;
    const first = isPrepared ? start + 1 + ((this.#width + reservedBits + 7) >> 3) : start;
    const values = new MysqlValues(this.#session.hasher, bytes, first, end);
    for (let at = 0; at < columnTypes.length; at++)
      cells[cells.length] = isPrepared ? values.hashBinary(columnTypes[at]!, start + 1, reservedBits + at) : values.hashText();
  }

  /** Not called if the rows are left in a cursor. */
  endRows(): void {
    this.#count = this.#rows;
  }

  finish(error: string): void {
    const { draft, statement } = this;
    if (error === '') this.#session.database = this.nextDatabase ?? this.#session.database;
    if (draft === undefined) return;
    draft.database = this.#session.database;
    // In a statement with wrong syntax or an unknown name, a word may be a value that lacks its quotes.
    if (error === 'error 1064' || error === 'error 1054') return markUnreadable(draft);
    if (error !== '' || this.#results > 1 || !statement.shape.hasData) return clearResult(draft);
    draft.columns = statement.columnNames;
    draft.count = this.#count;
  }
}
