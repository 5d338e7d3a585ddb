// Reads the contents of the commands of one connection to Postgres.
//
//     client: Parse s1 "SELECT a FROM t WHERE b = $1", Bind s1 (7), Execute, Sync      the shape and the inputs
//     server: RowDescription (a), DataRow (3), CommandComplete "SELECT 1", Ready       the columns, the cells and the count
//
// A client may ask for the types and the columns of s1 only once, so they are kept with the prepared statement.

import { unknownHash, type ValueHash } from '../../../../model/trace/commandContent.ts';
import { hasRoom, makeRoom } from '../../../base/refusals.ts';
import { endOfText, Queue, textOf } from '../decoder.ts';
import { bigEndian32 } from '../frames.ts';
import {
  type ContentTools,
  clearResult,
  createDraft,
  type Draft,
  isIdentifier,
  markUnreadable,
  maxColumns,
  maxRows,
  type Shaper,
  type SqlShape,
} from './draft.ts';
import { readStartup } from './postgresStartup.ts';
import { hashOnlyItem, hashValues, typesById, type ValueType } from './postgresValues.ts';
import { inputsOf, unreadable } from './sqlShaper.ts';

interface Columns {
  readonly names: string;
  readonly types: readonly ValueType[];
}

interface Prepared {
  readonly shape: SqlShape;
  parameters: readonly ValueType[];
  columns: Columns | undefined;
}

interface Pending {
  readonly draft: Draft;
  /** Null if the command has several, because it is then unknown which of them an answer describes. */
  prepared: Prepared | null | undefined;
  /** Of the result; undefined if they were cut off. */
  formats: readonly number[] | undefined;
  rows: number;
  results: number;
}

const maxPrepared = 10_000;
const maxCachedColumns = 200;
/** After the name of a column. */
const columnBytes = 19;
const none: readonly never[] = [];
/** By the bytes of a RowDescription. */
const cachedColumns = new Map<string, Columns>();

/** The methods that are named after a message take its body, as far as it is known. */
export class PostgresContent {
  readonly #tools: ContentTools;
  readonly #shaper: Shaper;
  readonly #prepared = new Map<string, Prepared>();
  #unnamed: Prepared | undefined;
  /** Null for a command that is not recorded. */
  readonly #pending = new Queue<Pending | null>();
  /** The last and the first of them. */
  #writing: Pending | null = null;
  #reading: Pending | null | undefined;
  #database = unknownHash;

  constructor(tools: ContentTools) {
    this.#tools = tools;
    this.#shaper = tools.shaperOf('Postgres');
  }

  startup(bytes: Buffer, start: number, end: number): void {
    const { database, databaseWithPath, sql } = readStartup(this.#tools.hasher, bytes, start, end);
    this.#database = databaseWithPath;
    const draft = this.#writing?.draft;
    if (draft === undefined) return;
    const shape = this.#shaper.ofText(sql);
    if (shape.text === '') return;
    draft.shape = shape.text;
    draft.inputs = inputsOf(shape, none);
    draft.database = database;
  }

  /** To be called before the first message of each command. */
  begin(): Draft | undefined {
    const draft = this.#tools.isRecording ? createDraft(this.#database) : undefined;
    this.#writing = draft ? { draft, prepared: undefined, formats: none, rows: 0, results: 0 } : null;
    this.#pending.add(this.#writing);
    if (this.#reading === undefined) this.#reading = this.#writing;
    return draft;
  }

  query(bytes: Buffer, start: number, end: number): void {
    const pending = this.#writing;
    if (pending === null) return;
    const shape = bytes[end - 1] === 0 ? this.#shaper.ofBytes(bytes, start, end - 1) : unreadable;
    pending.prepared = { shape, parameters: none, columns: undefined };
    pending.draft.shape = shape.text;
    pending.draft.inputs = inputsOf(shape, none);
  }

  parse(bytes: Buffer, start: number, end: number): void {
    const isNamed = bytes[start] !== 0;
    if (!isNamed) this.#unnamed = undefined;
    if (!isNamed && this.#writing === null) return;
    const nameEnd = endOfText(bytes, start, end);
    const textEnd = endOfText(bytes, nameEnd + 1, end);
    const shape = textEnd < end ? this.#shaper.ofBytes(bytes, nameEnd + 1, textEnd) : unreadable;
    const prepared = { shape, parameters: readTypes(bytes, textEnd + 1, end), columns: undefined };
    if (!isNamed) this.#unnamed = prepared;
    else if (hasRoom(this.#prepared, maxPrepared, 'details')) this.#prepared.set(textOf(bytes, start, nameEnd), prepared);
    if (this.#writing !== null) this.#writing.prepared = this.#writing.prepared === undefined ? prepared : null;
  }

  forget(name: string): void {
    this.#prepared.delete(name);
  }

  bind(bytes: Buffer, start: number, end: number): void {
    const pending = this.#writing;
    if (pending === null) return;
    const name = endOfText(bytes, start, end) + 1;
    const nameEnd = endOfText(bytes, name, end);
    const prepared = name === nameEnd ? this.#unnamed : this.#prepared.get(textOf(bytes, name, nameEnd));
    const isOnlyStatement = pending.draft.shape === null && (pending.prepared === undefined || pending.prepared === prepared);
    if (prepared === undefined || !isOnlyStatement) {
      pending.prepared = null;
      return markUnreadable(pending.draft);
    }
    const formats = readFormats(bytes, nameEnd + 1, end) ?? none;
    const values = nameEnd + 5 + 2 * formats.length;
    const list = { count: bigEndian16(bytes, values - 2), types: prepared.parameters, formats };
    const parameters: ValueHash[] = [];
    const valuesEnd = prepared.shape.hasData ? hashValues(this.#tools.hasher, bytes, values, end, list, parameters) : end;
    pending.prepared = prepared;
    pending.formats = readFormats(bytes, valuesEnd, end);

    const { text, slots, array } = prepared.shape;
    const inputs = inputsOf(prepared.shape, parameters);
    const item = array ? hashOnlyItem(this.#tools.hasher, bytes, values, end, slots[array.input]!.parameter) : unknownHash;
    if (item !== unknownHash) inputs[array!.input] = item;
    pending.draft.shape = item === unknownHash ? text : array!.textForOneItem;
    pending.draft.inputs = inputs;
  }

  parameterDescription(bytes: Buffer, start: number, end: number): void {
    const prepared = this.#reading?.prepared;
    if (prepared) prepared.parameters = readTypes(bytes, start, end);
  }

  rowDescription(bytes: Buffer, start: number, end: number): void {
    const prepared = this.#reading?.prepared;
    if (!prepared?.shape.hasData) return;
    const key = textOf(bytes, start, end);
    prepared.columns = cachedColumns.get(key);
    if (prepared.columns !== undefined) return;
    prepared.columns = readColumns(bytes, start, end);
    makeRoom(cachedColumns, maxCachedColumns, null);
    cachedColumns.set(key, prepared.columns);
  }

  dataRow(bytes: Buffer, start: number, end: number): void {
    const pending = this.#reading;
    if (!pending || pending.rows++ >= maxRows) return;
    const { formats, prepared, draft } = pending;
    const types = prepared?.columns?.types;
    if (types && formats) hashValues(this.#tools.hasher, bytes, start + 2, end, { count: types.length, types, formats }, draft.cells);
  }

  /** The tag is a text such as `INSERT 0 3`. */
  commandComplete(bytes: Buffer, start: number, end: number): void {
    const pending = this.#reading;
    if (!pending?.prepared?.shape.hasData) return;
    let count = -1;
    for (let at = start; at < end - 1; at++) {
      const digit = bytes[at]! - 48;
      if (digit < 0 || digit > 9) count = -1;
      else count = count < 0 ? digit : 10 * count + digit;
    }
    // The tag of a cursor counts only its last rows.
    pending.draft.count = pending.rows > 0 ? pending.rows : count;
    pending.results++;
  }

  /** `error`: its SQLSTATE, or empty. */
  ready(error: string): void {
    const pending = this.#pending.take();
    this.#reading = this.#pending.first;
    if (!pending || pending.draft.shape === null) return;
    // In a statement with wrong syntax or an unknown name, a word may be a value that lacks its quotes.
    if (error === '42601' || error === '42703') markUnreadable(pending.draft);
    else if (error !== '' || pending.results > 1) clearResult(pending.draft);
    else pending.draft.columns = pending.prepared?.columns?.names ?? '';
  }
}

function bigEndian16(bytes: Buffer, at: number): number {
  return (bytes[at]! << 8) | bytes[at + 1]!;
}

function readFormats(bytes: Buffer, start: number, end: number): readonly number[] | undefined {
  const count = bigEndian16(bytes, start);
  if (start + 2 + 2 * count > end) return undefined;
  const formats: number[] = [];
  for (let at = 0; at < count; at++) formats[at] = bytes[start + 3 + 2 * at]!;
  return formats;
}

function readTypes(bytes: Buffer, start: number, end: number): readonly ValueType[] {
  const types: ValueType[] = [];
  for (let at = start + 2; at + 4 <= end; at += 4) types[types.length] = typesById.get(bigEndian32(bytes, at));
  return types;
}

function readColumns(bytes: Buffer, start: number, end: number): Columns {
  const types: ValueType[] = [];
  let names = '';
  for (let at = start + 2; types.length < maxColumns;) {
    const nameEnd = endOfText(bytes, at, end);
    if (nameEnd + columnBytes > end) break;
    const name = textOf(bytes, at, nameEnd);
    names += isIdentifier(name) ? `${name},` : ',';
    types[types.length] = typesById.get(bigEndian32(bytes, nameEnd + 7));
    at = nameEnd + columnBytes;
  }
  return { names, types };
}
