// Decodes the protocol of MongoDB. A command is named by the first field of its document, and by its collection.

import type { CommandRole } from '../../../model/kinds/serviceKinds.ts';
import { hasRoom } from '../../base/refusals.ts';
import { BsonFields } from './content/bsonFields.ts';
import type { Draft } from './content/draft.ts';
import { readMongoResult } from './content/mongoResult.ts';
import { readMongoCommand } from './content/mongoShape.ts';
import { type Conversation, connect, type Decoder, endOfText, expect, Queue, type Statement, textOf, unnamed } from './decoder.ts';
import { Frames, littleEndian32 } from './frames.ts';
import { bson, readOutcome } from './mongoOutcome.ts';

const opcode = { reply: 1, query: 2004, compressed: 2012, message: 2013 };
const moreToCome = 2;
const maxNameBytes = 64;
const maxNames = 1000;

const commands = new Map<string, Statement & { readonly hasCollection: boolean }>();
function addCommands(names: string, role: CommandRole, hasCollection: boolean): void {
  for (const name of names.split(' ')) commands.set(name, { name, role, hasCollection });
}
addCommands('find aggregate count distinct', 'read', true);
addCommands('insert update delete findAndModify', 'write', true);
addCommands('bulkWrite', 'write', false);
addCommands('create createIndexes collMod drop dropIndexes listIndexes killCursors mapReduce', 'other', true);
addCommands('getMore commitTransaction abortTransaction listCollections listDatabases dropDatabase', 'other', false);
addCommands('ping explain buildInfo serverStatus renameCollection endSessions', 'other', false);
/** A client also sends the first three to watch its servers, and those wait for seconds. */
const handshakes: ReadonlySet<string> = new Set(['hello', 'isMaster', 'ismaster']);
const logins: ReadonlySet<string> = new Set(['saslStart', 'saslContinue', 'authenticate']);
const statements = new Map<string, Statement>();

interface Request {
  readonly id: number;
  /** Only if its result is to be read. */
  readonly content: Draft | undefined;
}

export function isMongoHandshake(bytes: Buffer, length: number): boolean {
  if (length < 26 || littleEndian32(bytes, 0) !== length || littleEndian32(bytes, 8) !== 0) return false;
  const document = documentOf(bytes, 0, length);
  return handshakes.has(textOf(bytes, document + 5, endOfText(bytes, document + 5, length)));
}

export class MongoDecoder implements Decoder {
  readonly #conversation: Conversation;
  readonly #requests = new Queue<Request>();
  /** Whether any of those requests may be a write. */
  #mayWrite = false;
  /** Of the last request. Compression also hides the flag with which it asks for no answer. */
  #isCompressed = false;
  #hasStarted = false;
  readonly #out = new Frames({ headerBytes: 21, lengthAt: littleEndian32, onMessage: (bytes, at, end) => this.#onRequest(bytes, at, end) });
  readonly #in = new Frames({ headerBytes: 21, lengthAt: littleEndian32, onMessage: (bytes, at, end) => this.#onReply(bytes, at, end) });

  constructor(conversation: Conversation) {
    this.#conversation = conversation;
  }

  get isBetweenAnswers(): boolean {
    return !this.#isCompressed && this.#in.isBetweenMessages;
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
    // A client waits for an answer before it goes on. If that answer does come, it fits no request.
    if (this.#isCompressed && this.#requests.take() !== undefined) {
      expect(this.#requests.first === undefined);
      this.#conversation.abandoned();
    }
    if (kind === opcode.message && (bytes[at + 16]! & moreToCome) !== 0)
      return this.#conversation.sentOneWay?.(readCommand(bytes, documentOf(bytes, at, end), end));
    const statement = this.#hasStarted ? readCommand(bytes, documentOf(bytes, at, end), end) : connect;
    this.#mayWrite = statement === unnamed || statement?.role === 'write' || (this.#mayWrite && this.#requests.first !== undefined);
    const content = this.#contentOf(statement, bytes, at, end);
    const hasData = content?.shape !== '' && statement?.role !== 'other';
    this.#requests.add({ id: littleEndian32(bytes, at + 4), content: hasData ? content : undefined });
    this.#isCompressed = kind === opcode.compressed;
    this.#hasStarted = true;
    this.#conversation.sent(statement, content);
  }

  #contentOf(statement: Statement | null, bytes: Buffer, at: number, end: number): Draft | undefined {
    const { contents } = this.#conversation;
    if (!contents?.isRecording || statement === null || statement === connect) return undefined;
    return readMongoCommand(contents.hasher, statement, bytes, documentOf(bytes, at, end), end);
  }

  #onReply(bytes: Buffer, at: number, end: number): void {
    const kind = littleEndian32(bytes, at + 12);
    expect(kind === opcode.message || kind === opcode.reply || kind === opcode.compressed);
    // A server can stream further replies to one request.
    const request = this.#requests.take();
    if (request === undefined) return;
    expect(littleEndian32(bytes, at + 8) === request.id);
    const document = documentOf(bytes, at, end);
    const error = readOutcome(bytes, document, end, this.#mayWrite);
    if (request.content !== undefined && !error)
      readMongoResult(this.#conversation.contents!.hasher, new BsonFields(bytes, document, end), request.content);
    this.#conversation.answered(error, false, 0);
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
  const statement = readName(bytes, document, end);
  const fields = new BsonFields(bytes, document, end);
  const isPipeline = statement?.role === 'read' && fields.next() && fields.is('aggregate');
  return isPipeline && !onlyReads(fields) ? { name: statement.name, role: 'other' } : statement;
}

/** Whether all stages of an `aggregate` are known, and none writes. */
function onlyReads(command: BsonFields): boolean {
  while (command.next()) {
    if (!command.is('pipeline')) continue;
    const stages = command.enter();
    while (stages?.next()) {
      const stage = stages.enter();
      if (!stage?.next() || stage.is('$merge') || stage.is('$out')) return false;
    }
    return stages?.isAtEnd === true;
  }
  return command.isAtEnd;
}

function readName(bytes: Buffer, document: number, end: number): Statement | null {
  const nameEnd = endOfText(bytes, document + 5, end);
  const name = textOf(bytes, document + 5, nameEnd);
  const command = commands.get(name);
  if (command === undefined) return handshakes.has(name) ? null : logins.has(name) ? connect : unnamed;
  if (!command.hasCollection || bytes[document + 4] !== bson.text) return command;
  const collectionEnd = endOfText(bytes, nameEnd + 5, end);
  for (let at = nameEnd + 5; at < collectionEnd; at++) if (bytes[at]! <= 32 || bytes[at]! > 126) return command;
  if (collectionEnd >= end || collectionEnd - nameEnd - 5 > maxNameBytes) return command;
  const full = `${name} ${textOf(bytes, nameEnd + 5, collectionEnd)}`;
  if (!statements.has(full) && hasRoom(statements, maxNames, 'details')) statements.set(full, { name: full, role: command.role });
  return statements.get(full) ?? command;
}
