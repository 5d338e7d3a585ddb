// Decodes the protocol of MySQL and MariaDB, from the client's answer to the greeting on. Compression ends the decoding.

import { type Conversation, connect, type Decoder, expect, Queue, type Statement, unnamed } from './decoder.ts';
import { Frames, littleEndian32 } from './frames.ts';
import { readStatement } from './sqlStatements.ts';
import { backtick } from './sqlWords.ts';

const capability = { compress: 0x20, protocol41: 0x200, deprecateEof: 0x1000000, zstd: 0x4000000 };
const status = { inTransaction: 1, moreResults: 8, cursorExists: 0x40 };
const code = { quit: 1, query: 3, ping: 14, changeUser: 17, prepare: 22, execute: 23, longData: 24, close: 25, reset: 31 };
/** Commands that are answered by one packet. */
const simpleCodes: ReadonlySet<number> = new Set([2, 12, code.ping, 26, 27, code.reset]);
const marker = { ok: 0, localFile: 0xfb, eof: 0xfe, error: 0xff };
const maxPayload = 0xffffff;
const maxPrepared = 10_000;
/** Has no user name. */
const sslRequestBytes = 36;

/** `login`: packets up to an OK. `prepared`: an id, then definitions. `result`: an OK, or columns and rows. */
type Expected = { readonly answer: 'login' | 'packet' | 'result' } | { readonly answer: 'prepared'; readonly statement: Statement };

const lengthAt = (bytes: Buffer, at: number): number => 4 + (littleEndian32(bytes, at) & maxPayload);

export function isMysqlLogin(bytes: Buffer, length: number): boolean {
  if (length <= sslRequestBytes || lengthAt(bytes, 0) !== length || (bytes[3] !== 1 && bytes[3] !== 2)) return false;
  // MariaDB uses the last four of the reserved bytes.
  for (let at = 13; at < 32; at++) if (bytes[at] !== 0) return false;
  return (littleEndian32(bytes, 4) & (capability.protocol41 | capability.compress | capability.zstd)) === capability.protocol41;
}

export class MysqlDecoder implements Decoder {
  readonly #conversation: Conversation;
  readonly #expected = new Queue<Expected>();
  readonly #prepared = new Map<number, Statement>();
  #hasStarted = false;
  #hasEofs = true;
  #isInTransaction = false;
  /** How many definitions of columns and parameters follow, with their EOF packets. */
  #definitions = 0;
  #isInRows = false;
  #rows = 0;
  /** Whether the next packet of the client, or of the server, continues a long one. */
  #isWriteContinued = false;
  #isReadContinued = false;
  readonly #out = new Frames({ headerBytes: 4, lengthAt, onMessage: (bytes, at, end, length) => this.#onWrite(bytes, at, end, length) });
  readonly #in = new Frames({ headerBytes: 4, lengthAt, onMessage: (bytes, at, end, length) => this.#onRead(bytes, at, end, length) });

  constructor(conversation: Conversation) {
    this.#conversation = conversation;
  }

  written(bytes: Buffer, length: number): void {
    if (this.#hasStarted) return this.#out.push(bytes, length);
    this.#hasStarted = true;
    this.#hasEofs = (littleEndian32(bytes, 4) & capability.deprecateEof) === 0;
    this.#send(connect, { answer: 'login' });
  }

  read(bytes: Buffer, length: number): void {
    this.#in.push(bytes, length);
  }

  #send(statement: Statement | null, expected: Expected): void {
    this.#expected.add(expected);
    this.#conversation.sent(statement);
  }

  #onWrite(bytes: Buffer, at: number, end: number, length: number): void {
    const isCommand = bytes[at + 3] === 0 && !this.#isWriteContinued && length > 4;
    this.#isWriteContinued = length - 4 === maxPayload;
    if (!isCommand) return;
    const kind = bytes[at + 4]!;
    // A query can start with the number of its attributes, and a 1. Their values are no statement.
    const text = kind === code.query && bytes[at + 5] === 0 ? at + 7 : bytes[at + 6] === 1 ? end : at + 5;
    if (kind === code.query) this.#send(readStatement(bytes, text, end, backtick), { answer: 'result' });
    else if (kind === code.prepare) {
      const statement = readStatement(bytes, text, end, backtick);
      this.#send({ name: `prepare ${statement.name}`, role: 'other' }, { answer: 'prepared', statement });
    } else if (kind === code.execute) this.#send(this.#prepared.get(littleEndian32(bytes, at + 5)) ?? unnamed, { answer: 'result' });
    else if (kind === code.changeUser) this.#send(connect, { answer: 'login' });
    else if (kind === code.close) this.#prepared.delete(littleEndian32(bytes, at + 5));
    else if (simpleCodes.has(kind)) this.#send(kind === code.reset ? { name: 'reset', role: 'rollback' } : null, { answer: 'packet' });
    else expect(kind === code.quit || kind === code.longData);
  }

  #onRead(bytes: Buffer, at: number, end: number, length: number): void {
    const isContinued = this.#isReadContinued;
    this.#isReadContinued = length - 4 === maxPayload;
    const expected = this.#expected.first;
    if (isContinued) return;
    const first = bytes[at + 4];
    // Before it closes an idle connection, the server sends an error.
    if (expected === undefined) return expect(first === marker.error);
    if (first === marker.error) return this.#finish(`error ${littleEndian32(bytes, at + 3) >>> 16}`);
    const isEof = first === marker.eof && !this.#isReadContinued;
    if (this.#definitions > 0) return this.#onDefinition(bytes, at, isEof);
    if (this.#isInRows) return isEof ? this.#endResult(this.#statusOf(bytes, at, end)) : void this.#rows++;
    if (expected.answer === 'prepared') return this.#onPrepared(bytes, at, expected.statement);
    if (first === marker.ok || (isEof && expected.answer === 'packet')) return this.#endResult(this.#statusOf(bytes, at, end));
    if (expected.answer === 'login' || first === marker.localFile) return;
    expect(expected.answer === 'result' && first! <= 0xfc);
    this.#definitions = this.#withEof(first === 0xfc ? littleEndian32(bytes, at + 3) >>> 16 : first!);
    this.#isInRows = true;
  }

  #withEof(count: number): number {
    return count > 0 && this.#hasEofs ? count + 1 : count;
  }

  #onPrepared(bytes: Buffer, at: number, statement: Statement): void {
    expect(bytes[at + 4] === marker.ok);
    if (this.#prepared.size < maxPrepared) this.#prepared.set(littleEndian32(bytes, at + 5), statement);
    const counts = littleEndian32(bytes, at + 9);
    this.#definitions = this.#withEof(counts & 0xffff) + this.#withEof(counts >>> 16);
    if (this.#definitions === 0) this.#finish('');
  }

  #onDefinition(bytes: Buffer, at: number, isEof: boolean): void {
    if (--this.#definitions > 0) return;
    expect(isEof === this.#hasEofs && !(isEof && this.#isInRows && (bytes[at + 7]! & status.cursorExists) !== 0));
    if (!this.#isInRows) this.#finish('');
  }

  /** In an OK packet, it follows two numbers of variable length. */
  #statusOf(bytes: Buffer, at: number, end: number): number {
    if (bytes[at + 4] === marker.eof && this.#hasEofs) return bytes[at + 7]!;
    const skip = (from: number): number => from + (bytes[from]! < 0xfc ? 1 : bytes[from] === 0xfc ? 3 : bytes[from] === 0xfd ? 4 : 9);
    const position = skip(skip(at + 5));
    expect(position < end);
    return bytes[position]!;
  }

  #endResult(flags: number): void {
    this.#isInTransaction = (flags & status.inTransaction) !== 0;
    this.#isInRows = false;
    if ((flags & status.moreResults) === 0) this.#finish('');
  }

  #finish(error: string): void {
    // After a deadlock, the server has rolled back.
    if (error === 'error 1213') this.#isInTransaction = false;
    this.#expected.take();
    this.#conversation.answered(error, this.#isInTransaction, this.#rows);
    this.#definitions = this.#rows = 0;
    this.#isInRows = false;
  }
}
