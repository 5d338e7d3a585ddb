// Follows the answers of MySQL and MariaDB. Most packets don't say what they are, so each must have the expected number and shape.

import { hasRoom } from '../../base/refusals.ts';
import type { MysqlResult } from './content/mysqlResult.ts';
import { type Conversation, expect, Queue, type Statement } from './decoder.ts';
import { Frames, littleEndian32 } from './frames.ts';

const status = { inTransaction: 1, moreResults: 8, cursorExists: 0x40, noEscapes: 0x200 };
const marker = { ok: 0, localFile: 0xfb, eof: 0xfe, error: 0xff };
/** With this number, an error packet of MariaDB reports the progress of a command. */
const progressNumber = 0xffff;
const deadlock = 'error 1213';
/** Each definition starts with the length and the letters of `def`. */
const catalog = 0x66656403;
const eofBytes = 5;
const maxPrepared = 10_000;
export const maxPayload = 0xffffff;

/** `login`: packets up to an OK. `prepared`: an id, then definitions. `result`: an OK, or columns and rows. `rows`: of a cursor. */
export type Answer = 'login' | 'packet' | 'prepared' | 'result' | 'rows';

export interface Expected {
  readonly answer: Answer;
  /** Only for the answer `prepared`. */
  readonly prepares: Statement;
  readonly result: MysqlResult | undefined;
  /** The number of the next packet. Both sides count the packets of a command together. */
  sequence: number;
}

export const lengthAt = (bytes: Buffer, at: number): number => 4 + (littleEndian32(bytes, at) & maxPayload);
const littleEndian16 = (bytes: Buffer, at: number): number => bytes[at]! | (bytes[at + 1]! << 8);
/** The position after a number of variable length. */
const skipNumber = (bytes: Buffer, at: number): number =>
  at + (bytes[at]! < 0xfc ? 1 : bytes[at] === 0xfc ? 3 : bytes[at] === 0xfd ? 4 : 9);

export class MysqlResponses {
  /** Whether a backslash in a literal escapes the next character, as the server has said last. */
  hasEscapes = true;
  readonly #conversation: Conversation;
  readonly #prepared: Map<number, Statement>;
  readonly #hasEofs: boolean;
  readonly #expected = new Queue<Expected>();
  #isInTransaction = false;
  /** Whether the oldest command has a part of its answer. */
  #hasBegun = false;
  /** How many definitions of columns and parameters follow, with their EOF packets. */
  #definitions = 0;
  #isInRows = false;
  #rows = 0;
  /** Whether the client is sending a file that the server has asked for. */
  #isUploading = false;
  /** Whether the next packet continues a long one. */
  #isContinued = false;
  /** Whether the client has ended the session. */
  #isEnding = false;
  readonly #in = new Frames({ headerBytes: 4, lengthAt, onMessage: (bytes, at, end, length) => this.#onPacket(bytes, at, end, length) });

  /** `prepared`: gets the statements by their ids. */
  constructor(conversation: Conversation, prepared: Map<number, Statement>, hasEofs: boolean) {
    this.#conversation = conversation;
    this.#prepared = prepared;
    this.#hasEofs = hasEofs;
  }

  get isBetweenAnswers(): boolean {
    return !this.#hasBegun && this.#in.isBetweenMessages;
  }

  add(expected: Expected): void {
    this.#expected.add(expected);
  }

  expectEnd(): void {
    this.#isEnding = true;
  }

  /** The command for which the server has asked for this packet of the client, as for a password or a file; otherwise undefined. */
  takeReply(sequence: number, isEmpty: boolean): Expected | undefined {
    const expected = this.#expected.first;
    if (!this.#isUploading) return sequence !== 0 && expected?.answer === 'login' ? expected : undefined;
    expect(sequence === expected?.sequence);
    this.#isUploading = !isEmpty;
    return expected;
  }

  read(bytes: Buffer, length: number): void {
    this.#in.push(bytes, length);
  }

  #onPacket(bytes: Buffer, at: number, end: number, length: number): void {
    const isContinued = this.#isContinued;
    this.#isContinued = length - 4 === maxPayload;
    const expected = this.#expected.first;
    const first = length > 4 ? bytes[at + 4] : undefined;
    if (expected === undefined) return expect(first === marker.error || this.#isEnding);
    // Before it closes a connection, the server sends an error that answers no command. Any packet after that is out of sequence.
    if (bytes[at + 3] !== expected.sequence) {
      expected.sequence = -1;
      return expect(first === marker.error && !this.#hasBegun);
    }
    expected.sequence = (expected.sequence + 1) & 0xff;
    this.#hasBegun = expected.answer !== 'login';
    if (isContinued) return;
    if (first === marker.error) return this.#onError(littleEndian16(bytes, at + 5));
    const isEof = first === marker.eof && !this.#isContinued;
    if (this.#definitions > 0) this.#onDefinition(bytes, at + 4, end, isEof);
    else if (!this.#isInRows && expected.answer !== 'rows') this.#onStart(bytes, at + 4, end, expected);
    else this.#onRow(bytes, at + 4, end, isEof);
  }

  get #result(): MysqlResult | undefined {
    return this.#expected.first?.result;
  }

  #onRow(bytes: Buffer, at: number, end: number, isEof: boolean): void {
    if (!isEof) {
      this.#rows++;
      return this.#result?.row(bytes, at, end);
    }
    const flags = this.#statusOf(bytes, at, end);
    if ((flags & status.cursorExists) === 0) this.#result?.endRows();
    this.#endResult(flags);
  }

  #onError(number: number): void {
    if (number !== progressNumber) this.#finish(`error ${number}`);
  }

  #onStart(bytes: Buffer, at: number, end: number, { answer, prepares }: Expected): void {
    expect(at < end);
    const first = bytes[at]!;
    if (answer === 'prepared') return this.#onPrepared(bytes, at, end, prepares);
    if (first === marker.ok) this.#result?.ok(bytes, at, end);
    if (first === marker.ok || (first === marker.eof && answer === 'packet')) return this.#endResult(this.#statusOf(bytes, at, end));
    if (answer === 'login') return;
    expect(answer === 'result');
    if (first === marker.localFile) this.#isUploading = true;
    else this.#onColumnCount(bytes, at, end);
  }

  /** For a client that caches the definitions, MariaDB adds a byte that says whether they follow. */
  #onColumnCount(bytes: Buffer, at: number, end: number): void {
    const flag = skipNumber(bytes, at);
    expect(bytes[at]! <= 0xfc && (flag === end || (flag + 1 === end && bytes[flag]! <= 1)));
    const hasDefinitions = flag === end || bytes[flag] === 1;
    const columns = bytes[at] === 0xfc ? littleEndian16(bytes, at + 1) : bytes[at]!;
    this.#result?.beginColumns(columns, hasDefinitions);
    this.#definitions = (hasDefinitions ? columns : 0) + (this.#hasEofs ? 1 : 0);
    this.#isInRows = true;
  }

  #onPrepared(bytes: Buffer, at: number, end: number, statement: Statement): void {
    expect(bytes[at] === marker.ok && at + 9 <= end);
    if (hasRoom(this.#prepared, maxPrepared, 'details')) {
      this.#prepared.set(littleEndian32(bytes, at + 1), statement);
      this.#result?.prepared(littleEndian32(bytes, at + 1), littleEndian16(bytes, at + 7));
    }
    this.#definitions = this.#withEof(littleEndian16(bytes, at + 5)) + this.#withEof(littleEndian16(bytes, at + 7));
    if (this.#definitions === 0) this.#finish('');
  }

  #withEof(count: number): number {
    return count > 0 && this.#hasEofs ? count + 1 : count;
  }

  #onDefinition(bytes: Buffer, at: number, end: number, isEof: boolean): void {
    expect(isEof ? this.#hasEofs : at + 4 <= end && littleEndian32(bytes, at) === catalog);
    if (!isEof) this.#result?.definition(bytes, at, end);
    if (--this.#definitions > 0) return;
    expect(isEof === this.#hasEofs);
    if (!this.#isInRows) return this.#finish('');
    // The rows of a cursor are fetched by further commands.
    const flags = isEof ? this.#statusOf(bytes, at, end) : 0;
    if ((flags & status.cursorExists) !== 0) this.#endResult(flags);
  }

  /** In an OK packet, it follows two numbers of variable length, and precedes the number of warnings. */
  #statusOf(bytes: Buffer, at: number, end: number): number {
    const isEof = bytes[at] === marker.eof && this.#hasEofs;
    const position = isEof ? at + 3 : skipNumber(bytes, skipNumber(bytes, at + 1));
    expect(isEof ? end - at === eofBytes : position + 4 <= end);
    return littleEndian16(bytes, position);
  }

  #endResult(flags: number): void {
    this.#isInTransaction = (flags & status.inTransaction) !== 0;
    this.hasEscapes = (flags & status.noEscapes) === 0;
    this.#isInRows = false;
    if ((flags & status.moreResults) === 0) this.#finish('');
  }

  #finish(error: string): void {
    // After a deadlock, the server has rolled back.
    if (error === deadlock) this.#isInTransaction = false;
    this.#expected.take()?.result?.finish(error);
    this.#conversation.answered(error, this.#isInTransaction, this.#rows);
    this.#definitions = this.#rows = 0;
    this.#isInRows = this.#hasBegun = false;
  }
}
