// Decodes the protocol of Redis: commands, their answers, and what the server pushes to subscribers.

import { RedisContent, type RedisDraft } from './content/redisContent.ts';
import { type Conversation, type Decoder, expect, Queue, type Statement, unnamed } from './decoder.ts';
import { redisError, redisStatement } from './redisCommands.ts';
import { RespReader } from './respReader.ts';

const type = { error: 45, bulkError: 33, list: 42, map: 37, push: 62, integer: 58, null: 95 };
/** The items of a command that are read, besides its verb: up to the keys of a script, or the options of a read. */
const itemsOfVerb: ReadonlyMap<string, number> = new Map(
  Object.entries({ PUBLISH: 2, SPUBLISH: 2, CLIENT: 1, XREAD: 4, XREADGROUP: 8, EVAL: 20, EVALSHA: 20 }),
);
type Subscription = 'channels' | 'patterns' | 'shards';
/** Each channel of such a command is confirmed by a message that starts with its verb. */
const subscriptions: ReadonlyMap<string, Subscription> = new Map(
  Object.entries({ channels: '', patterns: 'P', shards: 'S' }).flatMap(([kind, prefix]) =>
    ['SUBSCRIBE', 'UNSUBSCRIBE'].map((verb) => [prefix + verb, kind as Subscription] as const),
  ),
);
/** In place of the number of confirmations of a command that names no channel, and so ends all subscriptions of its kind. */
const untilNone = -1;
/** By the first item of a publication: the position of its channel. */
const channelPositions: ReadonlyMap<string, number> = new Map(Object.entries({ message: 1, smessage: 1, pmessage: 2 }));
/** After these, the server no longer answers each command once. */
const endings: ReadonlySet<string> = new Set(['MONITOR', 'SYNC', 'PSYNC', 'CLIENT REPLY']);
/** Clients send these by themselves, and ignore that older servers refuse them. */
const housekeeping: ReadonlySet<string> = new Set(['CLIENT SETINFO', 'CLIENT MAINT_NOTIFICATIONS']);

interface Pending {
  readonly statement: Statement;
  /** How many it still needs; 0 unless it changes subscriptions. */
  confirmations: number;
  readonly content: RedisDraft | undefined;
}

export function isRedisCommand(bytes: Buffer, length: number): boolean {
  let at = 1;
  while (at < length && at < 8 && bytes[at]! >= 48 && bytes[at]! <= 57) at++;
  return bytes[0] === type.list && at > 1 && at + 2 < length && bytes[at] === 13 && bytes[at + 1] === 10 && bytes[at + 2] === 36;
}

export class RedisDecoder implements Decoder {
  readonly #conversation: Conversation;
  readonly #content: RedisContent | undefined;
  readonly #pending = new Queue<Pending>();
  #statement = unnamed;
  #wantedItems = 0;
  /** What was read of the current command, and of the current reply. */
  #arguments: string[] = [];
  #reply: string[] = [];
  #scalar = '';
  /** As the commands so far leave it, and as their answers do. */
  #isQueuing = false;
  #isInTransaction = false;
  readonly #subscribed: Record<Subscription, number> = { channels: 0, patterns: 0, shards: 0 };
  #isResp3 = false;
  readonly #out: RespReader = new RespReader({
    wants: (index) => this.#wantsArgument(index) || this.#content?.wantsArgument(index) === true,
    onItem: (index, text, length) => this.#onArgument(index, text, length),
    onMessage: (offset) => this.#onCommand(offset),
  });
  readonly #in: RespReader = new RespReader({
    wants: (index) => this.#hashesReplyItem(index) || this.#wantsReplyItem(index),
    onItem: (index, text, length) => this.#onReplyItem(index, text, length),
    onMessage: (offset) => this.#onReply(offset),
  });

  constructor(conversation: Conversation) {
    this.#conversation = conversation;
    this.#content = conversation.contents && new RedisContent(conversation.contents);
  }

  get isBetweenAnswers(): boolean {
    return this.#in.isBetweenMessages;
  }

  written(bytes: Buffer, length: number): void {
    this.#out.push(bytes, length);
  }

  read(bytes: Buffer, length: number): void {
    this.#in.push(bytes, length);
  }

  #wantsArgument(index: number): boolean {
    return index <= this.#wantedItems && (index !== 1 || this.#wantedItems < 20);
  }

  #onArgument(index: number, text: string, length: number): void {
    if (index > 0) {
      this.#content?.addArgument(index, text, length);
      if (this.#wantsArgument(index)) this.#arguments[index] = withLength(text, length);
      return;
    }
    this.#statement = redisStatement(text);
    this.#content?.begin(this.#statement);
    this.#wantedItems = itemsOfVerb.get(this.#statement.name) ?? 0;
  }

  #onCommand(offset: number): void {
    const items = this.#arguments;
    const { name, role } = this.#statement;
    const phrase = name === 'CLIENT' ? `CLIENT ${items[1]?.toUpperCase()}` : name;
    expect(this.#out.type === type.list && this.#out.items > 0 && !endings.has(phrase));
    // In a transaction, a blocking command returns at once.
    const blocks = !this.#isQueuing && (role === 'blocking' || ((name === 'XREAD' || name === 'XREADGROUP') && hasBlockOption(items)));
    const statement: Statement = blocks === (role === 'blocking') ? this.#statement : { name, role: blocks ? 'blocking' : 'other' };
    this.#isQueuing = isInTransactionAfter(statement, this.#isQueuing);
    const content = this.#content?.endCommand(this.#out.items);
    this.#pending.add({ statement, confirmations: subscriptions.has(name) ? this.#out.items - 1 || untilNone : 0, content });
    this.#conversation.sent(housekeeping.has(phrase) ? null : statement, content?.draft);
    if (items.length === 3 && (name === 'PUBLISH' || name === 'SPUBLISH'))
      this.#conversation.link('publication', 'put', offset, [items[1]!, items[2]!]);
    if (items.length > 0) this.#arguments = [];
    this.#wantedItems = 0;
  }

  get #isError(): boolean {
    return isErrorType(this.#in.type);
  }

  /** The answer to EXEC lists those of the queued commands. */
  get #isFailedItem(): boolean {
    return isErrorType(this.#in.valueType) && this.#pending.first?.statement.role === 'commit';
  }

  /** In RESP 2, a push is a list like any other, but a subscriber has few other answers. */
  get #mayBePush(): boolean {
    if (this.#in.type !== type.list || this.#isResp3) return this.#in.type === type.push;
    const { channels, patterns, shards } = this.#subscribed;
    return channels + patterns + shards > 0 || (this.#pending.first?.confirmations ?? 0) !== 0;
  }

  #hashesReplyItem(index: number): boolean {
    return this.#pending.first?.content?.hasData === true && !this.#mayBePush && this.#content!.wantsReplyItem(index);
  }

  #wantsReplyItem(index: number): boolean {
    if (index < 0) return this.#isError;
    return this.#mayBePush ? index < 4 : this.#isFailedItem;
  }

  #onReplyItem(index: number, text: string, length: number): void {
    const { valueType } = this.#in;
    if (this.#hashesReplyItem(index))
      this.#content!.addReplyItem(index, text, valueType === type.null ? -1 : length, valueType === type.integer);
    if (!this.#wantsReplyItem(index)) return;
    if (index < 0 || this.#isFailedItem) this.#scalar ||= text;
    else this.#reply[index] = withLength(text, length);
  }

  #onReply(offset: number): void {
    const items = this.#reply;
    const scalar = this.#scalar;
    if (items.length > 0) this.#reply = [];
    this.#scalar = '';
    if (this.#mayBePush && this.#takePush(items, offset)) return;
    const pending = this.#pending.take();
    // A transaction queues a subscription, and has its confirmations partly inside the answer to EXEC and partly after it.
    expect(pending !== undefined && (pending.confirmations === 0 || this.#isError));
    const { statement } = pending;
    if (!this.#isError) this.#followMode(statement);
    const wasInTransaction = this.#isInTransaction;
    if (!this.#isError || statement.role !== 'begin') this.#isInTransaction = isInTransactionAfter(statement, wasInTransaction);
    const error = this.#errorOf(statement, scalar, wasInTransaction);
    this.#content?.endReply(statement, pending.content, error === '', this.#in.items);
    this.#conversation.answered(error, this.#isInTransaction, 0);
  }

  /** Empty if the command has succeeded, and null if it was only queued. */
  #errorOf({ role }: Statement, scalar: string, wasInTransaction: boolean): string | null {
    if (this.#isError || (role === 'commit' && scalar !== '')) return redisError(scalar);
    // EXEC answers null, and runs nothing, if a watched key has changed.
    if (role === 'commit') return this.#in.isNull ? 'WATCH' : '';
    return wasInTransaction && this.#isInTransaction ? null : '';
  }

  #followMode({ name }: Statement): void {
    if (name === 'HELLO' || name === 'RESET') this.#isResp3 = this.#in.type === type.map;
    if (name === 'RESET') this.#subscribed.channels = this.#subscribed.patterns = this.#subscribed.shards = 0;
  }

  /** @returns false if the message is an ordinary answer */
  #takePush(items: readonly string[], offset: number): boolean {
    const kind = items[0] ?? '';
    const channel = channelPositions.get(kind);
    if (channel !== undefined && items.length === channel + 2) {
      this.#conversation.link('publication', 'take', offset, [items[channel]!, items[channel + 1]!]);
      return true;
    }
    const verb = kind.toUpperCase();
    const subscription = subscriptions.get(verb);
    if (subscription === undefined) return this.#in.type === type.push;
    this.#confirm(verb, subscription, Number(items[2]));
    return true;
  }

  /** `count`: of channels and patterns together, or else of sharded channels. */
  #confirm(verb: string, kind: Subscription, count: number): void {
    const subscribed = this.#subscribed;
    subscribed[kind] = count - (kind === 'channels' ? subscribed.patterns : kind === 'patterns' ? subscribed.channels : 0);
    expect(subscribed[kind] >= 0);
    const pending = this.#pending.first;
    // A server also ends subscriptions by itself, when their shard moves.
    if (pending?.statement.name !== verb) return;
    if (pending.confirmations === untilNone ? subscribed[kind] > 0 : --pending.confirmations > 0) return;
    this.#pending.take();
    this.#conversation.answered('', false, 0);
  }
}

function isErrorType(first: number): boolean {
  return first === type.error || first === type.bulkError;
}

/** For an item that was cut, and for a nested list or null, whose text is empty. */
function withLength(text: string, length: number): string {
  return length === text.length ? text : `${text}*${length}`;
}

function hasBlockOption(items: readonly string[]): boolean {
  for (let at = 1; at < items.length && items[at]!.toUpperCase() !== 'STREAMS'; at++) if (items[at]!.toUpperCase() === 'BLOCK') return true;
  return false;
}

function isInTransactionAfter({ role }: Statement, wasInTransaction: boolean): boolean {
  return role === 'begin' || (wasInTransaction && role !== 'commit' && role !== 'rollback');
}
