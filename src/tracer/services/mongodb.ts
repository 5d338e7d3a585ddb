// Decodes the protocol of MongoDB. A command is named by the first field of its document, and by its collection.

import type { CommandRole } from '../../model/kinds/serviceKinds.ts';
import { type Conversation, connect, type Decoder, endOfText, expect, Queue, type Statement, textOf, unnamed } from './decoder.ts';
import { Frames, littleEndian32 } from './frames.ts';

const opcode = { reply: 1, query: 2004, compressed: 2012, message: 2013 };
const moreToCome = 2;
const bson = { double: 1, text: 2, document: 3, array: 4, int32: 16 };
/** By type: the size of a value. */
const fixedSizes: Readonly<Record<number, number>> = { 1: 8, 7: 12, 8: 1, 9: 8, 10: 0, 16: 4, 17: 8, 18: 8 };
const maxNameBytes = 64;
const maxNames = 1000;

const commands = new Map<string, Statement & { readonly hasCollection: boolean }>();
function addCommands(names: string, role: CommandRole, hasCollection: boolean): void {
  for (const name of names.split(' ')) commands.set(name, { name, role, hasCollection });
}
addCommands('find aggregate count distinct', 'read', true);
addCommands('insert update delete findAndModify', 'write', true);
addCommands('create createIndexes collMod drop dropIndexes listIndexes killCursors mapReduce', 'other', true);
addCommands('getMore bulkWrite commitTransaction abortTransaction listCollections listDatabases dropDatabase', 'other', false);
addCommands('ping explain buildInfo serverStatus renameCollection endSessions', 'other', false);
/** A driver also sends the first three to watch its servers, and those wait for seconds. */
const handshakes: ReadonlySet<string> = new Set(['hello', 'isMaster', 'ismaster']);
const logins: ReadonlySet<string> = new Set(['saslStart', 'saslContinue', 'authenticate']);
const statements = new Map<string, Statement>();

export function isMongoHandshake(bytes: Buffer, length: number): boolean {
  if (length < 26 || littleEndian32(bytes, 0) !== length || littleEndian32(bytes, 8) !== 0) return false;
  const document = documentOf(bytes, 0, length);
  return handshakes.has(textOf(bytes, document + 5, endOfText(bytes, document + 5, length)));
}

export class MongoDecoder implements Decoder {
  readonly #conversation: Conversation;
  readonly #requests = new Queue<number>();
  #hasStarted = false;
  readonly #out = new Frames({ headerBytes: 21, lengthAt: littleEndian32, onMessage: (bytes, at, end) => this.#onRequest(bytes, at, end) });
  readonly #in = new Frames({ headerBytes: 21, lengthAt: littleEndian32, onMessage: (bytes, at, end) => this.#onReply(bytes, at, end) });

  constructor(conversation: Conversation) {
    this.#conversation = conversation;
  }

  written(bytes: Buffer, length: number): void {
    this.#out.push(bytes, length);
  }

  read(bytes: Buffer, length: number): void {
    this.#in.push(bytes, length);
  }

  #onRequest(bytes: Buffer, at: number, end: number): void {
    const kind = littleEndian32(bytes, at + 12);
    expect(kind === opcode.message || kind === opcode.query || kind === opcode.compressed);
    if (kind === opcode.message && (bytes[at + 16]! & moreToCome) !== 0) return;
    this.#requests.add(littleEndian32(bytes, at + 4));
    this.#conversation.sent(this.#hasStarted ? readCommand(bytes, documentOf(bytes, at, end), end) : connect);
    this.#hasStarted = true;
  }

  #onReply(bytes: Buffer, at: number, end: number): void {
    const kind = littleEndian32(bytes, at + 12);
    expect(kind === opcode.message || kind === opcode.reply || kind === opcode.compressed);
    // A server can stream further replies to one request.
    if (this.#requests.first === undefined) return;
    expect(littleEndian32(bytes, at + 8) === this.#requests.take());
    this.#conversation.answered(readError(bytes, documentOf(bytes, at, end), end), false, 0);
  }
}

/** The position of the main document of a message; `end` if it is unknown. */
function documentOf(bytes: Buffer, at: number, end: number): number {
  const kind = littleEndian32(bytes, at + 12);
  if (kind === opcode.query) return endOfText(bytes, at + 20, end) + 9;
  if (kind === opcode.reply) return at + 36;
  return kind === opcode.message && bytes[at + 20] === 0 ? at + 21 : end;
}

function readCommand(bytes: Buffer, document: number, end: number): Statement | null {
  const nameEnd = endOfText(bytes, document + 5, end);
  const name = textOf(bytes, document + 5, nameEnd);
  const command = commands.get(name);
  if (command === undefined) return handshakes.has(name) ? null : logins.has(name) ? connect : unnamed;
  if (!command.hasCollection || bytes[document + 4] !== bson.text) return command;
  const collectionEnd = endOfText(bytes, nameEnd + 5, end);
  for (let at = nameEnd + 5; at < collectionEnd; at++) if (bytes[at]! <= 32 || bytes[at]! > 126) return command;
  if (collectionEnd >= end || collectionEnd - nameEnd - 5 > maxNameBytes) return command;
  const full = `${name} ${textOf(bytes, nameEnd + 5, collectionEnd)}`;
  if (!statements.has(full) && statements.size < maxNames) statements.set(full, { name: full, role: command.role });
  return statements.get(full) ?? command;
}

/** The code of the reply, or of its first failed write. Empty if it has none. */
function readError(bytes: Buffer, document: number, end: number): string {
  const writes = findField(bytes, document, end, 'writeErrors', bson.array);
  const failed = writes < 0 ? document : findField(bytes, writes, end, '0', bson.document);
  const code = failed < 0 ? -1 : findField(bytes, failed, end, 'code', bson.int32);
  if (code >= 0) return `error ${littleEndian32(bytes, code)}`;
  const ok = findField(bytes, document, end, 'ok', bson.double);
  return writes >= 0 || (ok >= 0 && littleEndian32(bytes, ok + 4) === 0) ? 'error' : '';
}

/** The position of the value; −1 if it is not among the known bytes. */
function findField(bytes: Buffer, document: number, end: number, name: string, type: number): number {
  for (let at = document + 4; at < end && bytes[at] !== 0; ) {
    const kind = bytes[at]!;
    const value = endOfText(bytes, at + 1, end) + 1;
    const isSized = kind === bson.text || kind === bson.document || kind === bson.array;
    const size = isSized ? littleEndian32(bytes, value) + (kind === bson.text ? 4 : 0) : (fixedSizes[kind] ?? -1);
    if (size < 0 || value + (isSized ? 4 : size) > end) break;
    if (kind === type && value - at - 2 === name.length && textOf(bytes, at + 1, value - 1) === name) return value;
    at = value + size;
  }
  return -1;
}
