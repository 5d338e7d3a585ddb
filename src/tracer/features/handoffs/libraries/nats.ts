// NATS and JetStream. A request has its inbox as an id, and a message of a stream its sequence number.

import { attempt } from '../../../../model/attempt.ts';
import { dataProperty } from '../../../base/properties.ts';
import type { Handling } from '../handling.ts';
import type { Handoffs } from '../handoffs.ts';
import type { Id, Item } from '../items.ts';
import type { Library } from '../library.ts';
import { bytesOf, traceparentOf } from '../payloads.ts';
import { type Sent, settleWith } from '../sent.ts';

interface Protocol {
  readonly info?: { readonly cluster?: string; readonly server_id?: string };
  readonly options?: { readonly inboxPrefix?: string };
}

interface Subscription {
  readonly protocol?: Protocol;
  readonly subject: string;
  readonly queue?: string;
  readonly noIterator: boolean;
  readonly callback: unknown;
}

/** Its getters would cache their results in fields that the program can print. */
interface Message {
  readonly _msg: { readonly subject: Uint8Array; readonly reply?: Uint8Array; readonly hdr: number };
  readonly _rdata?: Uint8Array;
  readonly publisher?: Protocol;
}

interface StreamMessage {
  readonly msg: Message;
}

const client = /\/nats\.js$/;
const consumers = /\/(?:push)?consumer\.js$/;
/** Subjects of the server's own services, and the inboxes of responses. */
const internal = /^(?:\$JS|\$SYS|_INBOX)\./;
const inboxOfRequest = /\.[\dA-Z]{22}\.\w+$/i;
const acknowledgment = /^\$JS\.ACK\./;

/** JetStream publishes with a request, whose send has just been recorded when that call returns. */
let lastSent: Sent | undefined;

export const nats: Library = {
  name: 'NATS',
  kind: 'message',
  hasTakers: true,
  hasDataInChannels: true,
  packages: { '@nats-io/nats-core': ['3.0', '4'], '@nats-io/jetstream': ['3.0', '4'], nats: ['2.15', '3'] },
  points: [
    {
      file: client,
      call: /this\.protocol\.publish/,
      values: 'this.protocol',
      start(handoffs, [protocol]: [Protocol], [subject, data, options]: [unknown, unknown, unknown]) {
        lastSent = undefined;
        if (typeof subject !== 'string' || isInternal(subject, protocol)) return;
        const reply = dataProperty(options, 'reply');
        const parent = traceparentOf(firstHeader(dataProperty(options, 'headers')));
        if (!reply && parent === undefined && !handoffs.hashesPayloads) return;
        const item = itemOf(subject, bytesOf(data), typeof reply === 'string' ? reply : '', parent);
        // The requests of one connection end with different tokens, unlike the user's own subjects for a reply.
        const sent = handoffs.send({
          ...item,
          server: serverOf(protocol),
          isUnique: typeof reply === 'string' && inboxOfRequest.test(reply),
        });
        lastSent = sent;
        return { rejected: (error) => sent?.fail(error) };
      },
    },
    {
      file: /\/jsclient\.js$/,
      inside: /_?publish/,
      call: /this\.nc\.request/,
      isAwaited: true,
      start(_handoffs, _, [, data]: [string, unknown]) {
        const sends: (Sent | undefined)[] = [];
        lastSent = undefined;
        return { returned: () => void sends.push(lastSent), ...settleWith(sends, (response: Message) => idInResponse(response, data)) };
      },
    },
    {
      file: /\/protocol\.js$/,
      call: /sub\.callback/,
      values: 'sub',
      start(handoffs, [subscription]: [Subscription], [, message]: [null, Message]) {
        const isHandled = subscription.noIterator && isMessage(message) && isForUser(subscription, message);
        return isHandled ? handle(handoffs, subscription, message) : undefined;
      },
    },
    {
      file: consumers,
      call: /this\.callback/,
      values: 'this.callback',
      start: (handoffs, [callback]: [unknown], [message]: [StreamMessage]) => handleStored(handoffs, message, callback),
    },
    {
      file: /\/queued_iterator\.js$/,
      yields: /yields\[i\]|yield__await\(yields\[i\]\)/,
      values: 'this',
      start(handoffs, [iterable]: [Subscription], [message]: [Message & StreamMessage]) {
        const { takers } = handoffs;
        if (isMessage(dataProperty(message, 'msg'))) return takers.yielding(iterable, message, () => handleStored(handoffs, message));
        if (iterable.protocol === undefined || !isMessage(message) || !isForUser(iterable, message)) return undefined;
        return takers.yielding(iterable, message, () => handle(handoffs, iterable, message));
      },
    },
    { file: consumers, inside: /next/, isOptional: true, start: (handoffs) => handoffs.takers.asksForMore() },
    {
      file: /\/jsmsg\.js$/,
      inside: /doAck/,
      values: 'this, payload',
      start(handoffs, [message, payload]: [object, Uint8Array]) {
        const handling = handoffs.find(message);
        const verb = textOf(payload.subarray(0, 4));
        if (handling !== undefined && verb === '-NAK') handling.outcome = 'retried';
        if (handling !== undefined && verb === '+TER') handling.outcome = 'failed';
      },
    },
  ],
};

function handle(handoffs: Handoffs, subscription: Subscription, message: Message): Handling {
  const { subject, reply } = message._msg;
  return handoffs.handle({
    items: [
      { ...itemOf(textOf(subject), dataOf(message), textOf(reply), parentOf(message)), server: serverOf(message.publisher), attempt: 1 },
    ],
    subscriber: subscription.queue || subscription,
    handler: subscription.noIterator ? subscription.callback : undefined,
  });
}

/** The reply is `$JS.ACK.stream.consumer.deliveries.sequence.…`, with two more tokens before the stream on newer servers. */
function handleStored(handoffs: Handoffs, stored: StreamMessage, handler?: unknown): Handling {
  const message = stored.msg;
  const tokens = textOf(message._msg.reply).split('.');
  const [stream, consumer, deliveries, sequence] = tokens.slice(tokens.length === 9 ? 2 : 4);
  const data = dataOf(message);
  return handoffs.handle({
    items: [
      {
        channel: textOf(message._msg.subject),
        server: serverOf(message.publisher),
        id: [`${stream}`, `${sequence}`, data],
        payload: [parentOf(message) ?? '', data],
        attempt: Number(deliveries) || 0,
      },
    ],
    subscriber: `${stream} ${consumer}`,
    handler,
    key: [stored],
  });
}

/** An inbox has a random name, unlike other subjects for a reply. */
function itemOf(channel: string, data: Uint8Array, reply: string, parent: string | undefined): Item {
  if (/\.[\dA-Z]{22}(?:\.|$)/i.test(reply)) return { channel, id: [reply, data] };
  return { channel, id: parent === undefined ? undefined : ['traceparent', parent, data], payload: [parent ?? '', data] };
}

/** The server drops a message whose `Nats-Msg-Id` it has seen, and responds with the number of the earlier one. */
function idInResponse(response: Message, data: unknown): Id | undefined {
  const result = attempt(() => JSON.parse(textOf(dataOf(response))) as { stream?: string; seq?: number; duplicate?: boolean });
  return result?.seq && !result.duplicate ? [`${result.stream}`, `${result.seq}`, bytesOf(data)] : undefined;
}

/** JetStream subscribes for its consumers, and gets their messages and its own heartbeats. */
function isForUser({ subject, protocol }: Subscription, message: Message): boolean {
  if (isInternal(subject, protocol) || acknowledgment.test(textOf(message._msg.reply))) return false;
  return !/^NATS\/1\.0 \d/.test(headersOf(message));
}

function serverOf(protocol: Protocol | undefined): string | undefined {
  return protocol?.info?.cluster || protocol?.info?.server_id;
}

function isInternal(subject: string, protocol: Protocol | undefined): boolean {
  const prefix = protocol?.options?.inboxPrefix;
  return internal.test(subject) || (prefix !== undefined && subject.startsWith(`${prefix}.`));
}

function isMessage(value: unknown): boolean {
  return dataProperty(value, '_msg') !== undefined;
}

function firstHeader(headers: unknown): unknown {
  const byName = dataProperty(headers, 'headers');
  return byName instanceof globalThis.Map ? dataProperty(byName.get('traceparent'), '0') : undefined;
}

function parentOf(message: Message): string | undefined {
  return traceparentOf(/\r\ntraceparent: *([^\r]*)/.exec(headersOf(message))?.[1]);
}

function headersOf({ _msg, _rdata }: Message): string {
  return _msg.hdr > 0 ? textOf(_rdata?.subarray(0, _msg.hdr)) : '';
}

function dataOf({ _msg, _rdata }: Message): Uint8Array {
  return bytesOf(_rdata?.subarray(Math.max(0, _msg.hdr)));
}

function textOf(bytes: Uint8Array | undefined): string {
  return bytes === undefined ? '' : Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length).toString();
}
