// Turns the text of a SQL statement into its shape, which has no comments and no values.
//
//     UPDATE t SET a = 'x' /* why */ WHERE b = $1      UPDATE t SET a = $1 WHERE b = $2      $1 is the hash of x, and $2 is parameter 0
//     CREATE USER ann PASSWORD 'x'; COMMIT             CREATE; COMMIT
//     SET app.tenant = acme                            SET app.tenant = $1                   in a setting, a word is a value too

import { choosesRows, unknownHash, type ValueHash } from '../../../../model/trace/commandContent.ts';
import { apply } from '../../../base/intrinsics.ts';
import { makeRoom } from '../../../base/refusals.ts';
import { maxKeptBytes } from '../frames.ts';
import { isVerb } from '../sqlStatements.ts';
import { isIdentifier, maxInputs, type Shaper, type Slot, type SqlShape } from './draft.ts';
import { type Dialect, SqlTokens, type Token } from './sqlTokens.ts';
import type { ValueHasher } from './valueHasher.ts';

export const unreadable: SqlShape = { text: '', hasData: false, slots: [], array: undefined };

const maxCached = 500;
const shapedVerbs: ReadonlySet<string> = new Set(
  'SELECT INSERT UPDATE DELETE REPLACE MERGE WITH TRUNCATE LOCK UNLOCK BEGIN COMMIT END ROLLBACK ABORT SAVEPOINT'.split(' '),
);
/** Of the other statements, those with these starts keep their shapes, because they decide which rows a later one sees. */
const shapedStarts: ReadonlySet<string> = new Set(
  `START TRANSACTION,SET TRANSACTION,SET SESSION TRANSACTION,SET SESSION CHARACTERISTICS,SET SCHEMA,SET SEARCH_PATH,\
SET SESSION SEARCH_PATH,SET LOCAL SEARCH_PATH,RESET SEARCH_PATH,RESET ALL,DISCARD ALL`.split(','),
);
/** Those with these starts keep their words up to the name of the table, which may be temporary. A later word can be a default value. */
const tableStarts: ReadonlySet<string> = new Set(
  'CREATE TABLE,CREATE TEMP,CREATE TEMPORARY,CREATE LOCAL,CREATE GLOBAL,DROP TABLE,DROP TEMPORARY'.split(','),
);
const wordsOfSettings: ReadonlySet<string> = new Set(['TO', 'DEFAULT', 'NONE']);
// Captured at startup, because the program may replace it.
const { utf8Slice } = Buffer.prototype as unknown as { utf8Slice(start: number, end: number): string };

export class SqlShaper implements Shaper {
  readonly #hasher: ValueHasher;
  readonly #dialect: Dialect;
  readonly #cache = new Map<string, SqlShape>();

  constructor(hasher: ValueHasher, dialect: Dialect) {
    this.#hasher = hasher;
    this.#dialect = dialect;
  }

  ofBytes(bytes: Buffer, start: number, end: number): SqlShape {
    return start < end ? this.ofText(apply(utf8Slice, bytes, [start, end])) : unreadable;
  }

  ofText(sql: string): SqlShape {
    if (sql.length > maxKeptBytes) return unreadable;
    const known = this.#cache.get(sql);
    if (known !== undefined) return known;
    // In another encoding than UTF-8, a backslash can be a part of a character.
    const shape = sql.includes('\ufffd') ? unreadable : new ShapeBuilder(sql, this.#dialect, this.#hasher).build();
    makeRoom(this.#cache, maxCached, null);
    this.#cache.set(sql, shape);
    return shape;
  }
}

/** `parameters`: by their positions. */
export function inputsOf({ slots }: SqlShape, parameters: readonly ValueHash[]): ValueHash[] {
  const inputs: ValueHash[] = [];
  for (let at = 0; at < slots.length; at++) {
    const { parameter, literal } = slots[at]!;
    inputs[at] = parameter < 0 ? literal : (parameters[parameter] ?? unknownHash);
  }
  return inputs;
}

function isScope(word: string): boolean {
  return word.toUpperCase() === 'SESSION' || word.toUpperCase() === 'LOCAL';
}

/** For the words after `SET` or `RESET`, which can start with a scope. `SET PASSWORD` of MySQL changes an account, and no setting. */
function isNameOfSetting(words: string): boolean {
  const space = words.indexOf(' ');
  const name = words.slice(space + 1);
  return (space < 0 || isScope(words.slice(0, space))) && isIdentifier(name) && name.toUpperCase() !== 'PASSWORD';
}

class ShapeBuilder {
  readonly #tokens: SqlTokens;
  readonly #dialect: Dialect;
  readonly #hasher: ValueHasher;
  readonly #slots: Slot[] = [];
  #text = '';
  #hasData = false;
  #inputs = 0;
  #parameters = 0;
  /** Of the current statement. */
  #part: 'before verb' | 'after verb' | 'shaped' | 'table' | 'setting' | 'value' | 'omitted' = 'before verb';
  /** From a call of `set_config` until its last argument. */
  #isInSetConfig = false;
  /** Its verb in upper case, and the words after it that are not in the shape yet. */
  #verb = '';
  #words = '';
  /** The last two tokens of the shape. */
  #last = '';
  #beforeLast = '';
  /** The first parameter of `ANY`, and where it ends in the text. */
  #array: { readonly input: number; readonly end: number } | undefined;

  constructor(sql: string, dialect: Dialect, hasher: ValueHasher) {
    this.#tokens = new SqlTokens(sql, dialect);
    this.#dialect = dialect;
    this.#hasher = hasher;
  }

  build(): SqlShape {
    const tokens = this.#tokens;
    for (let token = tokens.next(); token !== 'end'; token = tokens.next()) {
      if (token === 'unsure') return unreadable;
      if (token === 'symbol' && tokens.text === ';') {
        this.#keepReset();
        this.#append(';');
        this.#part = 'before verb';
        this.#isInSetConfig = false;
      } else if (this.#part === 'shaped') this.#add(token, tokens.text);
      else if (this.#part === 'table') this.#addToTable(token, tokens.text);
      else if (this.#part === 'setting') this.#addToSetting(token, tokens.text);
      else if (this.#part === 'value') this.#addToValue(token, tokens.text);
      else if (this.#part === 'after verb') this.#addToStart(token, tokens.text);
      else if (this.#part === 'before verb' && !this.#start(token, tokens.text)) return unreadable;
    }
    this.#keepReset();
    return { text: this.#text, hasData: this.#hasData, slots: this.#slots, array: this.#arrayParameter() };
  }

  #arrayParameter(): SqlShape['array'] {
    if (this.#array === undefined) return undefined;
    const { input, end } = this.#array;
    const name = `$${input + 1}`;
    return { input, textForOneItem: `${this.#text.slice(0, end - name.length)}ARRAY[${name}]${this.#text.slice(end)}` };
  }

  /** @returns false if no statement starts like this */
  #start(token: Token, text: string): boolean {
    this.#append(text);
    if (token === 'symbol') return text === '(';
    const verb = text.toUpperCase();
    this.#part = shapedVerbs.has(verb) ? 'shaped' : 'after verb';
    this.#hasData ||= this.#part === 'shaped';
    this.#verb = verb;
    this.#words = '';
    return token === 'word' && isVerb(verb);
  }

  #addToStart(token: Token, text: string): void {
    const isSetting = this.#verb === 'SET' || this.#verb === 'RESET';
    const name = this.#words.slice(this.#words.lastIndexOf(' ') + 1);
    const earlierWords = this.#words;
    const isFirstName = this.#words === '' || isScope(name);
    this.#words += this.#words !== '' && this.#tokens.isAfterSpace ? ` ${text}` : text;
    const start = token === 'word' ? `${this.#verb} ${this.#words.toUpperCase()}` : '';
    if (shapedStarts.has(start)) this.#keepStart('shaped');
    else if (tableStarts.has(start)) this.#keepStart('table');
    else if (!isSetting) this.#part = 'omitted';
    else if (this.#verb === 'SET' && (text === '=' || text.toUpperCase() === 'TO') && isNameOfSetting(earlierWords))
      this.#keepStart('value');
    else if (token === 'name' || token === 'word') {
      const setting = text.toLowerCase() === 'authorization' ? 'session_authorization' : text.toLowerCase();
      if (name === '@' || (isFirstName && choosesRows(setting))) this.#keepStart('value');
      else if (!isFirstName) this.#part = 'omitted';
    } else if (token === 'symbol' && text === '.' && this.#dialect === 'Postgres') this.#keepStart('setting');
    else if (this.#words !== '@') this.#part = 'omitted';
  }

  /** Only the end of the statement shows that its last word was the whole name. */
  #keepReset(): void {
    if (this.#part !== 'after verb' || this.#verb !== 'RESET' || this.#dialect !== 'Postgres' || !isNameOfSetting(this.#words)) return;
    const { isAfterSpace } = this.#tokens;
    this.#keepStart('value');
    this.#tokens.isAfterSpace = isAfterSpace;
  }

  #keepStart(part: 'shaped' | 'table' | 'setting' | 'value'): void {
    this.#part = part;
    this.#tokens.isAfterSpace = true;
    this.#append(this.#words);
  }

  #addToTable(token: Token, text: string): void {
    const isOfName = token === 'symbol' ? text === '.' || text === ',' : token === 'name' || token === 'word';
    if (isOfName && text.toUpperCase() !== 'AS') this.#append(text);
    else this.#part = 'omitted';
  }

  /** For the rest of a name with dots. */
  #addToSetting(token: Token, text: string): void {
    const isOfName = token === 'symbol' ? text === '.' : this.#last.endsWith('.') && (token === 'word' || token === 'name');
    if (isOfName) return this.#append(text);
    this.#part = 'value';
    this.#addToValue(token, text);
  }

  #addToValue(token: Token, text: string): void {
    if (token === 'name') this.#addLiteral(this.#hasher.ofValue(text.slice(1, -1)));
    else if (token !== 'word') this.#add(token, text);
    else if (wordsOfSettings.has(text.toUpperCase())) this.#append(text);
    else this.#addLiteral(this.#hasher.ofValue(text.toLowerCase()));
  }

  #add(token: Token, text: string): void {
    if (token === 'word' || (token === 'literal' && this.#namesSetting(text))) this.#addWord(text);
    else if (token === 'symbol' || token === 'name') this.#append(text);
    else if (token === 'parameter') this.#addParameter(text);
    else if (token === 'number') this.#addNumber(text);
    else if (token === 'bytes') this.#addLiteral(this.#hasher.ofHexadecimal(text));
    else this.#addLiteral(token === 'literal' ? this.#hasher.ofValue(text) : unknownHash);
  }

  /** In `set_config('search_path', …)`, this literal is a name. */
  #namesSetting(text: string): boolean {
    return this.#isInSetConfig && this.#last === '(' && this.#beforeLast.toLowerCase() === 'set_config' && isIdentifier(text);
  }

  #addWord(text: string): void {
    const word = text.length === 4 || text.length === 5 ? text.toUpperCase() : '';
    this.#isInSetConfig ||= text.length === 10 && text.toLowerCase() === 'set_config';
    if ((word !== 'TRUE' && word !== 'FALSE') || this.#isAfterIs()) return this.#append(text);
    // That argument says whether the setting ends with its transaction.
    if (this.#isInSetConfig && this.#last === ',') {
      this.#isInSetConfig = false;
      return this.#append(text);
    }
    // Only Postgres has a type for these. The others store 1 and 0.
    const value = word === 'TRUE';
    this.#addLiteral(this.#hasher.ofValue(this.#dialect === 'Postgres' ? value : +value));
  }

  #isAfterIs(): boolean {
    const last = this.#last.toUpperCase();
    return last === 'IS' || (last === 'NOT' && this.#beforeLast.toUpperCase() === 'IS');
  }

  #addNumber(text: string): void {
    const isNegative = this.#last === '-' && '=<>(,+-*/'.includes(this.#beforeLast);
    if (isNegative) this.#text = this.#text.slice(0, -1);
    this.#addLiteral(this.#hasher.ofLatin1(isNegative ? `-${text}` : text));
  }

  #addLiteral(literal: ValueHash): void {
    this.#addSlot({ parameter: -1, name: '', literal });
  }

  #addParameter(name: string): void {
    const parameter = this.#positionOf(name);
    if (parameter >= this.#parameters) this.#parameters = parameter + 1;
    const isArray = this.#last === '(' && this.#beforeLast.toUpperCase() === 'ANY';
    this.#addSlot({ parameter, name, literal: unknownHash });
    if (isArray && this.#inputs <= maxInputs) this.#array ??= { input: this.#inputs - 1, end: this.#text.length };
  }

  #positionOf(name: string): number {
    if (name === '?') return this.#parameters;
    if (name[0] === '?' || this.#dialect === 'Postgres') return +name.slice(1) - 1;
    for (let at = 0; at < this.#slots.length; at++) if (this.#slots[at]!.name === name) return this.#slots[at]!.parameter;
    return this.#parameters;
  }

  #addSlot(slot: Slot): void {
    if (this.#inputs < maxInputs) this.#slots[this.#inputs] = slot;
    // In `LIKE'a'`, the placeholder would become a part of the word.
    if (this.#last.length > 1) this.#tokens.isAfterSpace = true;
    this.#append(`$${++this.#inputs}`);
  }

  #append(text: string): void {
    this.#text += this.#tokens.isAfterSpace && this.#text !== '' ? ` ${text}` : text;
    this.#beforeLast = this.#last;
    this.#last = text;
  }
}
