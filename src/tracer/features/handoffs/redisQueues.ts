// What the commands for Redis' publications, lists and streams send and take, for the descriptions of its clients.

import { SafeWeakMap } from '../../base/intrinsics.ts';
import { util } from '../../base/nodeUtil.ts';
import { isObject } from '../../base/properties.ts';
import type { Handling } from './handling.ts';
import type { Handoffs } from './handoffs.ts';
import type { Item } from './items.ts';
import { bytesOf } from './payloads.ts';
import { type RedisServer, redisServerOf, unknownPort } from './redisServers.ts';
import type { Sent } from './sent.ts';

type Operands = readonly unknown[];
type Structure = 'channel' | 'list' | 'stream';

interface Command {
  /** Records its sends. The result gets the reply. */
  send?(send: (item: Item) => Sent | undefined, operands: Operands): ((reply: unknown) => void) | undefined;
  /** What its reply has taken. */
  take?(operands: Operands, reply: unknown): readonly Item[];
  /** Whether another consumer has had these items before. */
  readonly isRedelivery?: boolean;
}

const publish: Command = {
  send: (send, [channel, payload]) => void send(itemWithPayload('channel', channel, payload)),
};
const push: Command = {
  send(send, operands) {
    const sends = operands.slice(1).map((payload) => send(itemWithPayload('list', operands[0], payload)));
    return (length) => sends.at(-1)?.settleAt(Number(length) || 0);
  },
};
const addEntry: Command = {
  send(send, [key]) {
    const sent = send(itemOf('stream', key));
    // In a transaction, the reply is `QUEUED`.
    return (id) => sent?.settle(/^\d+-\d+$/.test(textOf(id)) ? [textOf(id)] : undefined);
  },
};
const pop: Command = { take: ([key], reply) => [reply].flat().map((payload) => itemWithPayload('list', key, payload)) };
const popAny: Command = { take: (_, reply) => (Array.isArray(reply) ? [itemWithPayload('list', reply[0], reply[1])] : []) };
const popMany: Command = {
  take: (_, reply) => (Array.isArray(reply) ? (reply[1] as Operands).map((payload) => itemWithPayload('list', reply[0], payload)) : []),
};
const readEntries: Command = { take: (_, reply) => streamsIn(reply).flatMap(([key, entries]) => itemsOfEntries(key, entries)) };
const claim: Command = { take: ([key], reply) => itemsOfEntries(key, reply as Operands), isRedelivery: true };
const autoClaim: Command = { take: ([key], reply) => itemsOfEntries(key, (reply as Operands)[1] as Operands), isRedelivery: true };

const commands: ReadonlyMap<string, Command> = new Map(
  Object.entries({
    ...{ PUBLISH: publish, SPUBLISH: publish, LPUSH: push, RPUSH: push, XADD: addEntry },
    ...{ LPOP: pop, RPOP: pop, LMOVE: pop, BLMOVE: pop, RPOPLPUSH: pop, BRPOPLPUSH: pop, BLPOP: popAny, BRPOP: popAny },
    ...{ LMPOP: popMany, BLMPOP: popMany, XREAD: readEntries, XREADGROUP: readEntries, XCLAIM: claim, XAUTOCLAIM: autoClaim },
  }),
);

/** By the object of a command: gets its reply. */
const pending = new SafeWeakMap<object, (reply: unknown) => void>();

/** The program calls a command. A client that sends it again passes the same `call`. */
export function onCommand(handoffs: Handoffs, call: object, name: unknown, readOperands: () => Operands, client: unknown): void {
  const command = commands.get(textOf(name).toUpperCase());
  if (command === undefined || pending.has(call)) return;
  const operands = readOperands();
  const { take } = command;
  const server = redisServerOf(client);
  if (take === undefined)
    return void pending.set(call, command.send!((item) => send(handoffs, onServer(item, server)), operands) ?? (() => {}));

  handoffs.takers.asksForMore();
  const subscriber = groupOf(command, operands) ?? call;
  // The reply does not say how often.
  const attempt = command.isRedelivery ? 2 : 0;
  pending.set(call, (reply) => {
    const items =
      reply === null || reply === undefined ? [] : take(operands, reply).map((item) => ({ ...onServer(item, server), attempt }));
    if (items.length > 0) handoffs.takers.offer(reply, () => handoffs.handle({ items, name: nameOf(handoffs, items[0]!), subscriber }));
  });
}

/** `reply`: in the shape of the protocol. */
export function onReply(call: object, reply: unknown): void {
  pending.get(call)?.(reply);
}

/** The client is about to call a subscriber's listener. */
export function onPublication(
  handoffs: Handoffs,
  subscriber: object,
  channel: unknown,
  payload: unknown,
  handler: unknown,
  client: unknown,
): Handling {
  const item = onServer(itemWithPayload('channel', channel, payload), redisServerOf(client));
  return handoffs.handle({ items: [{ ...item, attempt: 1 }], name: nameOf(handoffs, item), subscriber, handler });
}

/** Consumers of a list compete, and so do those of a stream in one group. */
function groupOf(command: Command, [option, group]: Operands): string | undefined {
  if (command.isRedelivery) return textOf(group);
  if (command !== readEntries) return '';
  return textOf(option).toUpperCase() === 'GROUP' ? textOf(group) : undefined;
}

function send(handoffs: Handoffs, item: Item): Sent | undefined {
  const traits = { awaitsId: item.channel === 'stream', mayBeData: item.channel !== 'channel' };
  return handoffs.send({ ...item, ...traits, name: nameOf(handoffs, item) });
}

/** A key is content, so only the parts of it that are in the program's source become a name. */
function nameOf(handoffs: Handoffs, { scope = '' }: Item): string {
  return handoffs.spelledName(scope);
}

function onServer(item: Item, { port, database }: RedisServer): Item {
  if (port === unknownPort) return { ...item, payload: undefined };
  return { ...item, server: item.channel === 'channel' ? port : `${port}/${database}` };
}

function itemOf(channel: Structure, key: unknown): Item {
  return { channel, scope: textOf(key) };
}

function itemWithPayload(channel: Structure, key: unknown, payload: unknown): Item {
  return { ...itemOf(channel, key), payload: [bytesOf(payload)] };
}

/** With `JUSTID`, a reply has only ids, and a deleted entry is null. Neither can be handled. */
function itemsOfEntries(key: unknown, entries: Operands): readonly Item[] {
  if (!Array.isArray(entries)) return [];
  return entries.filter(Array.isArray).map(([id]) => ({ ...itemOf('stream', key), id: [textOf(id)] }));
}

/** RESP 2 has a list of pairs, and RESP 3 a map. */
function streamsIn(reply: unknown): readonly (readonly [key: unknown, entries: readonly Operands[]])[] {
  if (Array.isArray(reply)) return reply;
  if (util.types.isMap(reply)) return [...(reply as Map<unknown, readonly Operands[]>)];
  return isObject(reply) ? Object.entries(reply) : [];
}

function textOf(value: unknown): string {
  return typeof value === 'string' ? value : Buffer.from(bytesOf(value)).toString();
}
