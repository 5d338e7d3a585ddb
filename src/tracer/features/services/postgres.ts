// Decodes the protocol of Postgres, version 3. A command is a simple query, or the messages up to a Sync; ReadyForQuery answers it.

import { hasRoom } from '../../base/refusals.ts';
import { PostgresContent } from './content/postgresContent.ts';
import { type Conversation, connect, type Decoder, endOfText, expect, type Statement, textOf, unnamed } from './decoder.ts';
import { bigEndian32, Frames, maxKeptBytes } from './frames.ts';
import { readStatement } from './sqlStatements.ts';
import { doubleQuote } from './sqlWords.ts';

const maxPrepared = 10_000;
const typesIn = (letters: string): Uint8Array => {
  const table = new Uint8Array(256);
  for (const letter of letters) table[letter.charCodeAt(0)] = 1;
  return table;
};
const clientTypes = typesIn('BCDEFHPQSXcdfp');
// Without `W`, which starts replication.
const serverTypes = typesIn('123ACDEGHIKNRSTVZcdnstv');
const type = { bind: 66, close: 67, dataRow: 68, error: 69, execute: 69, call: 70, copyIn: 71, parse: 80, query: 81, sync: 83, ready: 90 };
const description = { parameters: 116, row: 84, completion: 67 };
const startupHeaderBytes = 8;
const headerBytes = 5;
const idle = 73;
const codeField = 67;

export function isPostgresStartup(bytes: Buffer, length: number): boolean {
  return length > 8 && bigEndian32(bytes, 0) === length && bigEndian32(bytes, 4) >> 16 === 3;
}

/** Asks for TLS or GSSAPI. If the server declines, the startup follows on the same socket. */
export function isPostgresNegotiation(bytes: Buffer, length: number): boolean {
  return length === 8 && bigEndian32(bytes, 0) === 8 && bigEndian32(bytes, 4) >> 16 === 1234;
}

export class PostgresDecoder implements Decoder {
  readonly #conversation: Conversation;
  readonly #content: PostgresContent | undefined;
  readonly #prepared = new Map<string, Statement>();
  #unnamedStatement = unnamed;
  #hasStarted = false;
  /** Whether a command has begun, and awaits its Sync. */
  #isOpen = false;
  /** Whether the last command was not a simple query. */
  #isExtended = false;
  /** How many commands have no answer. */
  #unanswered = 0;
  #error = '';
  #rows = 0;
  readonly #out = new Frames({
    headerBytes,
    lengthAt: (bytes, at) => lengthAt(bytes, at, clientTypes),
    onMessage: (bytes, at, end) => this.#onClientMessage(bytes, at, end),
  });
  readonly #in = new Frames({
    headerBytes,
    lengthAt: (bytes, at) => lengthAt(bytes, at, serverTypes),
    onMessage: (bytes, at, end) => this.#onServerMessage(bytes, at, end),
  });

  constructor(conversation: Conversation) {
    this.#conversation = conversation;
    this.#content = conversation.contents && new PostgresContent(conversation.contents);
  }

  /** Each message says what it is, so the end of an answer can't be missed between two of them. */
  get isBetweenAnswers(): boolean {
    return this.#in.isBetweenMessages;
  }

  written(bytes: Buffer, length: number): void {
    if (this.#hasStarted) return this.#split(this.#out, clientTypes, bytes, length);
    this.#hasStarted = true;
    this.#send(connect);
    this.#content?.startup(bytes, startupHeaderBytes, length);
  }

  read(bytes: Buffer, length: number): void {
    this.#split(this.#in, serverTypes, bytes, length);
    // Some clients reject their promise at once.
    if (this.#error !== '') this.#conversation.failing();
  }

  /** Reads whole messages itself, because `Frames` makes three calls for each, and each row of a result is one. */
  #split(frames: Frames, types: Uint8Array, bytes: Buffer, end: number): void {
    let at = 0;
    while (frames.isBetweenMessages && end - at >= headerBytes) {
      const length = lengthAt(bytes, at, types);
      if (length < headerBytes || length > end - at || length > maxKeptBytes) break;
      if (types === serverTypes) this.#onServerMessage(bytes, at, at + length);
      else this.#onClientMessage(bytes, at, at + length);
      at += length;
    }
    if (at < end) frames.push(bytes, end, at);
  }

  #onClientMessage(bytes: Buffer, at: number, end: number): void {
    const body = at + 5;
    switch (bytes[at]) {
      case type.query:
        this.#isExtended = false;
        this.#send(readStatement(bytes, body, end, doubleQuote));
        return this.#content?.query(bytes, body, end);
      case type.parse:
        this.#open(this.#prepare(bytes, body, end));
        return this.#content?.parse(bytes, body, end);
      case type.bind:
        if (!this.#isOpen) this.#open(this.#bound(bytes, body, end));
        return this.#content?.bind(bytes, body, end);
      case type.execute:
        return this.#open(unnamed);
      case type.call:
        return this.#send(unnamed);
      case type.close:
        return void (bytes[body] === type.sync && this.#forget(textOf(bytes, body + 1, endOfText(bytes, body + 1, end))));
      case type.sync:
        if (!this.#isOpen) this.#send(null);
        this.#isOpen = false;
    }
  }

  #send(statement: Statement | null): void {
    // Before the Sync of another command, a query shares its ReadyForQuery, or is discarded after its error.
    expect(!this.#isOpen);
    this.#unanswered++;
    this.#conversation.sent(statement, this.#content?.begin());
  }

  #open(statement: Statement): void {
    if (!this.#isOpen) this.#send(statement);
    this.#isOpen = this.#isExtended = true;
  }

  #prepare(bytes: Buffer, body: number, end: number): Statement {
    const nameEnd = endOfText(bytes, body, end);
    const statement = readStatement(bytes, nameEnd + 1, end, doubleQuote);
    if (nameEnd === body) this.#unnamedStatement = statement;
    else if (hasRoom(this.#prepared, maxPrepared, 'details')) this.#prepared.set(textOf(bytes, body, nameEnd), statement);
    return statement;
  }

  #forget(name: string): void {
    this.#prepared.delete(name);
    this.#content?.forget(name);
  }

  #bound(bytes: Buffer, body: number, end: number): Statement {
    const start = endOfText(bytes, body, end) + 1;
    const nameEnd = endOfText(bytes, start, end);
    return nameEnd === start ? this.#unnamedStatement : (this.#prepared.get(textOf(bytes, start, nameEnd)) ?? unnamed);
  }

  #onServerMessage(bytes: Buffer, at: number, end: number): void {
    const kind = bytes[at];
    if (kind === type.dataRow) {
      this.#rows++;
      this.#content?.dataRow(bytes, at + 5, end);
    } else if (kind === description.row) this.#content?.rowDescription(bytes, at + 5, end);
    else if (kind === description.completion) this.#content?.commandComplete(bytes, at + 5, end);
    else if (kind === description.parameters) this.#content?.parameterDescription(bytes, at + 5, end);
    else if (kind === type.error) this.#error = readSqlState(bytes, at + 5, end);
    else if (kind === type.copyIn) {
      // During such a copy, the server ignores each Sync: the one that was sent with it, and those of any commands behind it.
      expect(this.#unanswered === 1);
      this.#isOpen = this.#isExtended;
    } else if (kind === type.ready) {
      expect(end - at === 6 && this.#unanswered > (this.#isOpen ? 1 : 0));
      this.#unanswered--;
      this.#content?.ready(this.#error);
      this.#conversation.answered(this.#error, bytes[at + 5] !== idle, this.#rows);
      this.#error = '';
      this.#rows = 0;
    }
  }
}

/** Of the whole message; 0 if it has none of the `types`. */
function lengthAt(bytes: Buffer, at: number, types: Uint8Array): number {
  return types[bytes[at]!] === 1 ? 1 + bigEndian32(bytes, at + 1) : 0;
}

/** A function can raise an error with any five characters, but those of the server have a digit. */
function readSqlState(bytes: Buffer, start: number, end: number): string {
  let at = start;
  while (at < end && bytes[at] !== codeField) at = endOfText(bytes, at, end) + 1;
  const isCode = at + 6 < end && bytes[at + 6] === 0 && bytes[at + 3]! <= 90 && bytes[at + 4]! >= 48 && bytes[at + 4]! <= 57;
  return isCode ? textOf(bytes, at + 1, at + 6) : 'error';
}

/** Whether a write is the message Terminate: `X` and the length 4. */
export function isPostgresTermination(data: unknown): boolean {
  return ArrayBuffer.isView(data) && data.byteLength === 5 && (data as Uint8Array)[0] === 0x58 && (data as Uint8Array)[4] === 4;
}
