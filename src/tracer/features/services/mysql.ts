// Decodes the commands of MySQL and MariaDB, from the client's answer to the greeting on. A connection with compression is not recognized.

import { lastPreparedId, MysqlContent } from './content/mysqlContent.ts';
import type { MysqlResult } from './content/mysqlResult.ts';
import { type Conversation, connect, type Decoder, expect, type Statement, unnamed } from './decoder.ts';
import { Frames, littleEndian32 } from './frames.ts';
import { type Answer, type Expected, lengthAt, MysqlResponses, maxPayload } from './mysqlResponses.ts';
import { readStatement } from './sqlStatements.ts';
import { backtick } from './sqlWords.ts';

const capability = { compress: 0x20, protocol41: 0x200, deprecateEof: 0x1000000, optionalMetadata: 0x2000000, zstd: 0x4000000 };
/** These change the packets in ways that are not decoded. */
const unsupported = capability.compress | capability.optionalMetadata | capability.zstd;
const code = {
  quit: 1,
  useDatabase: 2,
  query: 3,
  changeUser: 17,
  prepare: 22,
  execute: 23,
  longData: 24,
  close: 25,
  fetch: 28,
  reset: 31,
  bulkExecute: 250,
};
/** The housekeeping that one packet answers: kill a session, ping, reset a statement, and set an option. */
const simpleCodes: ReadonlySet<number> = new Set([12, 14, 26, 27]);
const reset: Statement = { name: 'reset', role: 'rollback' };
/** Has no user name. */
const sslRequestBytes = 36;

export function isMysqlLogin(bytes: Buffer, length: number): boolean {
  if (length <= sslRequestBytes || lengthAt(bytes, 0) !== length || (bytes[3] !== 1 && bytes[3] !== 2)) return false;
  // MariaDB uses the last four of the reserved bytes.
  for (let at = 13; at < 32; at++) if (bytes[at] !== 0) return false;
  return (littleEndian32(bytes, 4) & (capability.protocol41 | unsupported)) === capability.protocol41;
}

export class MysqlDecoder implements Decoder {
  readonly #conversation: Conversation;
  readonly #content: MysqlContent | undefined;
  /** Undefined before the login. */
  #answers: MysqlResponses | undefined;
  readonly #prepared = new Map<number, Statement>();
  #lastPrepared = unnamed;
  /** Whether the next packet continues a long one. */
  #isContinued = false;
  /** The command that the last packet belongs to; undefined if it gets no answer. */
  #writing: Expected | undefined;
  readonly #out = new Frames({ headerBytes: 4, lengthAt, onMessage: (bytes, at, end, length) => this.#onPacket(bytes, at, end, length) });

  constructor(conversation: Conversation) {
    this.#conversation = conversation;
    this.#content = conversation.contents && new MysqlContent(conversation.contents);
  }

  get isBetweenAnswers(): boolean {
    return this.#answers?.isBetweenAnswers ?? true;
  }

  written(bytes: Buffer, length: number): void {
    if (this.#answers !== undefined) return this.#out.push(bytes, length);
    this.#answers = new MysqlResponses(this.#conversation, this.#prepared, (littleEndian32(bytes, 4) & capability.deprecateEof) === 0);
    this.#send(connect, 'login', this.#content?.login(bytes, length));
    this.#writing!.sequence = bytes[3]! + 1;
  }

  read(bytes: Buffer, length: number): void {
    this.#answers!.read(bytes, length);
  }

  #send(statement: Statement | null, answer: Answer, result?: MysqlResult, prepares = unnamed): void {
    this.#writing = { answer, prepares, result, sequence: 1 };
    this.#answers!.add(this.#writing);
    this.#conversation.sent(statement, result?.draft);
  }

  #onPacket(bytes: Buffer, at: number, end: number, length: number): void {
    const isContinued = this.#isContinued;
    this.#isContinued = length - 4 === maxPayload;
    if (!isContinued) this.#writing = this.#answers!.takeReply(bytes[at + 3]!, length === 4);
    if (this.#writing !== undefined) this.#writing.sequence = (bytes[at + 3]! + 1) & 0xff;
    else if (!isContinued) {
      expect(bytes[at + 3] === 0 && length > 4);
      this.#content?.beginPacket(length);
      this.#onCommand(bytes, at + 4, end);
    }
  }

  #onCommand(bytes: Buffer, at: number, end: number): void {
    const kind = bytes[at]!;
    const { hasEscapes } = this.#answers!;
    switch (kind) {
      case code.query: {
        // A query can start with the number of its attributes, and a 1. Their values are no statement.
        const text = bytes[at + 1] === 0 ? at + 3 : bytes[at + 2] === 1 ? end : at + 1;
        const statement = readStatement(bytes, text, end, backtick);
        return this.#send(statement, 'result', this.#content?.query(bytes, text, end, hasEscapes, statement.name === 'USE'));
      }
      case code.prepare: {
        const result = this.#content?.prepare(bytes, at + 1, end, hasEscapes);
        this.#lastPrepared = readStatement(bytes, at + 1, end, backtick);
        return this.#send({ name: `prepare ${this.#lastPrepared.name}`, role: 'other' }, 'prepared', result, this.#lastPrepared);
      }
      case code.execute:
        return this.#send(this.#statementAt(bytes, at + 1), 'result', this.#content?.execute(bytes, at + 1, end));
      case code.bulkExecute:
        return this.#send(this.#statementAt(bytes, at + 1), 'result', this.#content?.unread());
      case code.fetch:
        return this.#send(this.#statementAt(bytes, at + 1), 'rows');
      case code.changeUser:
        return this.#send(connect, 'login', this.#content?.changeUser(bytes, at + 1, end));
      case code.useDatabase:
        return this.#send(null, 'packet', this.#content?.useDatabase(bytes, at + 1, end));
      case code.reset:
        return this.#send(reset, 'packet');
      case code.close:
        this.#content?.close(bytes, at + 1);
        return void this.#prepared.delete(littleEndian32(bytes, at + 1));
      case code.quit:
        return this.#answers!.expectEnd();
      case code.longData:
        return this.#content?.longData(bytes, at + 1);
      default:
        expect(simpleCodes.has(kind));
        this.#send(null, 'packet');
    }
  }

  #statementAt(bytes: Buffer, at: number): Statement {
    const id = littleEndian32(bytes, at);
    return id === lastPreparedId ? this.#lastPrepared : (this.#prepared.get(id) ?? unnamed);
  }
}
