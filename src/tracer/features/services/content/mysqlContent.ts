// Reads the shapes and the inputs of the commands of one connection to MySQL, and follows which database it uses.
//
//     prepare "SELECT a FROM t WHERE b = ?"       no content; the answer has the id 7
//     execute 7, with the nulls, types, values    SELECT a FROM t WHERE b = $1
//     execute 7, with the nulls and values        the same, with the types of the last time

import { unknownHash, type ValueHash } from '../../../../model/trace/commandContent.ts';
import { endOfText } from '../decoder.ts';
import { littleEndian32, maxKeptBytes } from '../frames.ts';
import { backtick, SqlWords } from '../sqlWords.ts';
import { type ContentTools, createDraft, type SqlShape } from './draft.ts';
import { MysqlResult, type MysqlSession, type MysqlStatement } from './mysqlResult.ts';
import { MysqlValues, type ValueType } from './mysqlValues.ts';
import { inputsOf, unreadable } from './sqlShaper.ts';

const capability = { withDatabase: 8, queryAttributes: 0x8000000 };
/** With this id, a client of MariaDB executes the statement that it has sent last, without waiting for its id. */
export const lastPreparedId = -1;
const userPosition = 36;
/** The id, the flags and the number of iterations. */
const executeHeaderBytes = 9;

/** The methods that are named after a command take the bytes after its code. */
export class MysqlContent {
  /** Whether only the start of the current packet is known. */
  #isCut = false;
  readonly #tools: ContentTools;
  readonly #session: MysqlSession;
  #lastPrepared: MysqlStatement | undefined;
  #mayHaveAttributes = false;

  constructor(tools: ContentTools) {
    this.#tools = tools;
    this.#session = { hasher: tools.hasher, prepared: new Map(), database: unknownHash };
  }

  beginPacket(length: number): void {
    this.#isCut = length > maxKeptBytes;
  }

  /** Takes the whole packet. */
  login(bytes: Buffer, end: number): MysqlResult | undefined {
    const capabilities = littleEndian32(bytes, 4);
    this.#mayHaveAttributes = (capabilities & capability.queryAttributes) !== 0;
    return (capabilities & capability.withDatabase) === 0 ? undefined : this.changeUser(bytes, userPosition, end);
  }

  /** The database follows the user and the password. */
  changeUser(bytes: Buffer, start: number, end: number): MysqlResult {
    const fields = new MysqlValues(this.#tools.hasher, bytes, endOfText(bytes, start, end) + 1, end);
    fields.skipText();
    return this.useDatabase(bytes, fields.at, endOfText(bytes, fields.at, end));
  }

  useDatabase(bytes: Buffer, start: number, end: number): MysqlResult {
    const result = new MysqlResult(this.#session, createStatement(unreadable, false));
    result.nextDatabase = this.#tools.hasher.ofBytes(bytes, start, end);
    return result;
  }

  query(bytes: Buffer, start: number, end: number, hasEscapes: boolean, isUse: boolean): MysqlResult | undefined {
    if (!this.#tools.isRecording && !isUse) return undefined;
    const result = this.#run(createStatement(this.#shapeOf(bytes, start, end, hasEscapes), false), []);
    if (!isUse) return result;
    const words = new SqlWords(bytes, start, end, backtick);
    result.nextDatabase = words.next() && words.next() ? this.#tools.hasher.ofLatin1(words.text) : unknownHash;
    return result;
  }

  prepare(bytes: Buffer, start: number, end: number, hasEscapes: boolean): MysqlResult {
    this.#lastPrepared = createStatement(this.#shapeOf(bytes, start, end, hasEscapes), true);
    return new MysqlResult(this.#session, this.#lastPrepared);
  }

  /** Also reads a command that is not recorded, because later ones depend on its types. */
  execute(bytes: Buffer, start: number, end: number): MysqlResult {
    const statement = this.#statementAt(bytes, start);
    if (statement === undefined) return this.unread();
    const first = start + executeHeaderBytes;
    // The client may have asked for attributes, and the server may not have them.
    const withAttributes = this.#mayHaveAttributes ? this.#readParameters(statement, bytes, first, end, true) : undefined;
    const parameters = withAttributes ?? this.#readParameters(statement, bytes, first, end, false);
    if (parameters === undefined) statement.parameterTypes = [];
    statement.hasLongData = false;
    return this.#run(statement, parameters ?? []);
  }

  unread(): MysqlResult {
    return this.#run(createStatement(unreadable, true), []);
  }

  longData(bytes: Buffer, start: number): void {
    const statement = this.#statementAt(bytes, start);
    if (statement !== undefined) statement.hasLongData = true;
  }

  close(bytes: Buffer, start: number): void {
    this.#session.prepared.delete(littleEndian32(bytes, start));
  }

  #statementAt(bytes: Buffer, at: number): MysqlStatement | undefined {
    const id = littleEndian32(bytes, at);
    return id === lastPreparedId ? this.#lastPrepared : this.#session.prepared.get(id);
  }

  #shapeOf(bytes: Buffer, start: number, end: number, hasEscapes: boolean): SqlShape {
    return this.#isCut ? unreadable : this.#tools.shaperOf(hasEscapes ? 'MySQL' : 'MySQL without escapes').ofBytes(bytes, start, end);
  }

  #run(statement: MysqlStatement, parameters: readonly ValueHash[]): MysqlResult {
    if (!this.#tools.isRecording) return new MysqlResult(this.#session, statement);
    const draft = createDraft(this.#session.database);
    draft.shape = statement.shape.text;
    draft.inputs = inputsOf(statement.shape, parameters);
    return new MysqlResult(this.#session, statement, draft);
  }

  /** Undefined unless the bytes fit this layout. */
  #readParameters(statement: MysqlStatement, bytes: Buffer, start: number, end: number, hasAttributes: boolean): ValueHash[] | undefined {
    const values = new MysqlValues(this.#tools.hasher, bytes, start, end);
    const count = hasAttributes ? values.variableInteger() : statement.parameters;
    if (count < statement.parameters || count > maxKeptBytes || statement.hasLongData) return undefined;
    const nulls = values.at;
    values.at += (count + 7) >> 3;
    const types = values.integer(1) === 1 ? readTypes(values, count, hasAttributes) : statement.parameterTypes;
    if (types.length !== count || values.at > end) return undefined;
    const hashes: ValueHash[] = [];
    for (let at = 0; at < count; at++) hashes[at] = values.hashBinary(types[at]!, nulls, at);
    const fits = this.#isCut ? values.at > end : values.at === end;
    if (!fits) return undefined;
    statement.parameterTypes = types;
    return hashes;
  }
}

function readTypes(values: MysqlValues, count: number, hasNames: boolean): readonly ValueType[] {
  const types: ValueType[] = [];
  for (let at = 0; at < count; at++) {
    types[at] = values.integer(2);
    if (hasNames) values.skipText();
  }
  return types;
}

function createStatement(shape: SqlShape, isPrepared: boolean): MysqlStatement {
  let parameters = 0;
  for (let at = 0; at < shape.slots.length; at++) if (shape.slots[at]!.parameter >= 0) parameters++;
  return { shape, isPrepared, parameters, parameterTypes: [], hasLongData: false, columnNames: '', columnTypes: [] };
}
