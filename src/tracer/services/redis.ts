// Decodes the protocol of Redis: commands, their answers, and what the server pushes to subscribers.

import { BullJobs, type JobScript } from './bullJobs.ts';
import { type Conversation, type Decoder, expect, Queue, type Statement, unnamed } from './decoder.ts';
import { redisError, redisStatement } from './redisCommands.ts';
import { RespReader } from './respReader.ts';

const type = { error: 45, bulkError: 33, list: 42, push: 62 };
/** The items of a command that are read, besides its verb: up to the keys of a script, or the options of a read. */
const itemsOfVerb: ReadonlyMap<string, number> = new Map(
  Object.entries({ PUBLISH: 2, SPUBLISH: 2, CLIENT: 1, XREAD: 4, XREADGROUP: 8, EVAL: 20, EVALSHA: 20 }),
);
/** Each channel of such a command is confirmed by a message that starts with its verb. */
const subscriptions: ReadonlySet<string> = new Set(['', 'P', 'S'].flatMap((kind) => [`${kind}SUBSCRIBE`, `${kind}UNSUBSCRIBE`]));
/** By the first item of a publication: the position of its channel. */
const channelPositions: ReadonlyMap<string, number> = new Map(Object.entries({ message: 1, smessage: 1, pmessage: 2 }));
/** After these, the server no longer answers each command once. */
const endings: ReadonlySet<string> = new Set(['MONITOR', 'SYNC', 'PSYNC', 'CLIENT REPLY']);
/** Clients send these by themselves, and ignore that older servers refuse them. */
const housekeeping: ReadonlySet<string> = new Set(['CLIENT SETINFO', 'CLIENT MAINT_NOTIFICATIONS']);

interface Pending {
  readonly statement: Statement;
  /** For a subscription. */
  confirmations: number;
  readonly script: JobScript | undefined;
}

export function isRedisCommand(bytes: Buffer, length: number): boolean {
  let at = 1;
  while (at < length && at < 8 && bytes[at]! >= 48 && bytes[at]! <= 57) at++;
  return bytes[0] === type.list && at > 1 && at + 2 < length && bytes[at] === 13 && bytes[at + 1] === 10 && bytes[at + 2] === 36;
}

export class RedisDecoder implements Decoder {
  readonly #conversation: Conversation;
  readonly #jobs: BullJobs;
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
  #isSubscribed = false;
  /** Whether the connection is known to speak RESP 3. */
  #hasSeenPush = false;
  readonly #out: RespReader = new RespReader({
    wants: (index) => index <= this.#wantedItems && (index !== 1 || this.#wantedItems < 20),
    onItem: (index, text, length) => this.#onArgument(index, text, length),
    onMessage: (offset) => this.#onCommand(offset),
  });
  readonly #in: RespReader = new RespReader({
    wants: (index) => (index < 0 ? this.#isError || this.#pending.first?.script !== undefined : this.#wantsReplyItem(index)),
    onItem: (index, text, length) => {
      if (index < 0) this.#scalar = text;
      else this.#reply[index] = withLength(text, length);
    },
    onMessage: (offset) => this.#onReply(offset),
  });

  constructor(conversation: Conversation) {
    this.#conversation = conversation;
    this.#jobs = new BullJobs(conversation);
  }

  written(bytes: Buffer, length: number): void {
    this.#out.push(bytes, length);
  }

  read(bytes: Buffer, length: number): void {
    this.#in.push(bytes, length);
  }

  #onArgument(index: number, text: string, length: number): void {
    if (index > 0) {
      this.#arguments[index] = withLength(text, length);
      return;
    }
    this.#statement = redisStatement(text);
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
    const script = name === 'EVAL' || name === 'EVALSHA' ? this.#jobs.scriptOf(items, offset) : undefined;
    this.#pending.add({ statement, confirmations: subscriptions.has(name) ? this.#out.items - 1 || 1 : 0, script });
    this.#conversation.sent(housekeeping.has(phrase) ? null : statement);
    if (items.length === 3 && (name === 'PUBLISH' || name === 'SPUBLISH'))
      this.#conversation.link('publication', 'put', offset, [items[1]!, items[2]!]);
    if (items.length > 0) this.#arguments = [];
    this.#wantedItems = 0;
  }

  get #isError(): boolean {
    return this.#in.type === type.error || this.#in.type === type.bulkError;
  }

  /** In RESP 2, a push is a list like any other, but a subscriber has few other answers. */
  get #mayBePush(): boolean {
    const kind = this.#in.type;
    return (
      kind === type.push ||
      (kind === type.list && !this.#hasSeenPush && (this.#isSubscribed || (this.#pending.first?.confirmations ?? 0) > 0))
    );
  }

  #wantsReplyItem(index: number): boolean {
    return this.#mayBePush ? index < 4 : this.#pending.first?.script !== undefined;
  }

  #onReply(offset: number): void {
    const items = this.#reply;
    const scalar = this.#scalar;
    if (items.length > 0) this.#reply = [];
    this.#scalar = '';
    if (this.#mayBePush && this.#takePush(items, offset)) return;
    const pending = this.#pending.take();
    expect(pending !== undefined);
    if (pending.script !== undefined && !this.#isError) this.#jobs.onAnswer(pending.script, scalar, items, offset);
    if (pending.statement.name === 'RESET') this.#isSubscribed = this.#hasSeenPush = false;
    this.#isInTransaction = isInTransactionAfter(pending.statement, this.#isInTransaction);
    this.#conversation.answered(this.#isError ? redisError(scalar) : '', this.#isInTransaction, 0);
  }

  /** @returns false if the message is an ordinary answer */
  #takePush(items: readonly string[], offset: number): boolean {
    const kind = items[0] ?? '';
    const channel = channelPositions.get(kind);
    this.#hasSeenPush ||= this.#in.type === type.push;
    if (channel !== undefined && items.length === channel + 2) {
      this.#conversation.link('publication', 'take', offset, [items[channel]!, items[channel + 1]!]);
      return true;
    }
    if (!subscriptions.has(kind.toUpperCase())) return this.#in.type === type.push;
    this.#isSubscribed = items[2] !== '0';
    const pending = this.#pending.first;
    if (pending?.statement.name !== kind.toUpperCase() || --pending.confirmations > 0) return true;
    this.#pending.take();
    this.#conversation.answered('', false, 0);
    return true;
  }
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
