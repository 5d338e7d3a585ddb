// NATS, its services and JetStream. A request has its inbox as an id, and a message of a stream its sequence number.

import { attempt } from '../../../../model/attempt.ts';
import { SafeWeakMap } from '../../../base/intrinsics.ts';
import { util } from '../../../base/nodeUtil.ts';
import { dataProperty } from '../../../base/properties.ts';
import type { Handling } from '../handling.ts';
import type { Handoffs } from '../handoffs.ts';
import type { CallObserver, Id, Item } from '../items.ts';
import type { Library } from '../library.ts';
import { bytesOf, traceparentOf } from '../payloads.ts';
import { type Sent, settleWith } from '../sent.ts';
import {
  dataOf,
  firstHeader,
  headersOf,
  isInternal,
  isMessage,
  type Message,
  type Protocol,
  parentOf,
  serverOf,
  textOf,
} from './natsMessages.ts';

interface Subscription {
  readonly protocol?: Protocol;
  readonly subject: string;
  readonly queue?: string;
  readonly noIterator: boolean;
  readonly callback: unknown;
}

interface StreamMessage {
  readonly msg: Message;
  readonly didAck?: boolean;
}

interface ConsumerConfig {
  readonly ack_policy?: string;
  /** Negative if there is no limit. */
  readonly max_deliver?: number;
}

const client = /\/nats\.js$/;
const consumers = /\/(?:push)?consumer\.js$/;
const services = /\/service\.js$/;
const inboxOfRequest = /\.[\dA-Z]{22}\.\w+$/i;
const acknowledgment = /^\$JS\.ACK\./;

/** By message of a stream: the configuration of its consumer. */
const configs = new SafeWeakMap<object, ConsumerConfig | undefined>();
/** Their callback is the library's, which calls the handler of an endpoint. */
const endpointSubscriptions = new WeakSet<object>();
/** The handlings whose function has returned no promise. They last until their message is acknowledged or has its response. */
const endsAtReply = new WeakSet<Handling>();
const responded = new WeakSet<Handling>();

/** JetStream publishes with a request, whose send has just been recorded when that call returns. */
let lastSent: Sent | undefined;

export const nats: Library = {
  name: 'NATS',
  kind: 'message',
  hasTakers: true,
  hasDataInChannels: true,
  packages: {
    '@nats-io/nats-core': ['3.0', '4'],
    '@nats-io/jetstream': ['3.0', '4'],
    '@nats-io/services': ['3.0', '4'],
    nats: ['2.15', '3'],
  },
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
        if (endpointSubscriptions.has(subscription)) return undefined;
        const isHandled = subscription.noIterator && isMessage(message) && isForUser(subscription, message);
        return isHandled ? handle(handoffs, subscription, message) : undefined;
      },
    },
    {
      file: consumers,
      call: /this\.callback/,
      values: 'this.callback',
      start: (handoffs, [callback]: [unknown], [message]: [StreamMessage]) =>
        observeHandler(handleStored(handoffs, message, callback), () => lacksAck(message)),
    },
    {
      file: consumers,
      call: /toJsMsg|\(0,\w+\.toJsMsg\)/,
      isOptional: true,
      values: 'this.consumer?._info?.config',
      start: (_, [config]: [ConsumerConfig | undefined]) => ({ fulfilled: (message: object) => configs.set(message, config) }),
    },
    {
      file: /\/queued_iterator\.js$/,
      yields: /yields\[i\]|yield__await\(yields\[i\]\)/,
      values: 'this',
      start(handoffs, [iterable]: [Subscription], [message]: [Message & StreamMessage]) {
        const { takers } = handoffs;
        if (isStored(message)) return takers.yielding(iterable, message, () => handleStored(handoffs, message));
        if (iterable.protocol === undefined || !isMessage(message) || !isForUser(iterable, message)) return undefined;
        return takers.yielding(iterable, message, () => handle(handoffs, iterable, message));
      },
    },
    { file: consumers, inside: /next/, isOptional: true, start: (handoffs) => handoffs.takers.asksForMore() },
    {
      file: /\/jsmsg\.js$/,
      inside: /doAck/,
      values: 'this, payload',
      start: (handoffs, [message, payload]: [StreamMessage, Uint8Array]) => acknowledge(handoffs, message, textOf(payload.subarray(0, 4))),
    },
    {
      file: /\/jsmsg\.js$/,
      inside: /ackAck/,
      isOptional: true,
      values: 'this',
      start: (handoffs, [message]: [StreamMessage]) => acknowledge(handoffs, message, '+ACK'),
    },
    {
      file: services,
      inside: /setupHandler/,
      call: /this\.nc\.subscribe/,
      start: () => ({ fulfilled: (subscription: object) => endpointSubscriptions.add(subscription) }),
    },
    {
      file: services,
      inside: /setupHandler/,
      call: /handler/,
      values: 'sv.sub, msg, handler',
      start(handoffs, [subscription, message, handler]: [Subscription, Message, unknown]) {
        if (!isForUser(subscription, message)) return undefined;
        const handling = handle(handoffs, subscription, message, handler);
        return observeHandler(handling, () => textOf(message._msg.reply) !== '' && !responded.has(handling));
      },
    },
    {
      file: services,
      inside: /respond|respondError/,
      values: "this.msg, typeof code === 'undefined' ? 0 : code",
      start: (handoffs, [message, code]: [object, unknown]) => respond(handoffs, message, typeof code === 'number' ? code : 0),
    },
  ],
};

/** `owesReply`: whether the handler has yet to acknowledge its message, or to respond. */
function observeHandler(handling: Handling, owesReply: () => boolean): CallObserver {
  const returned = (value: unknown): null | undefined => {
    handling.returned();
    const isOpen = !util.types.isPromise(value) && owesReply();
    if (isOpen) endsAtReply.add(handling);
    return isOpen ? null : undefined;
  };
  return { returned, fulfilled: () => handling.fulfilled(), rejected: (error) => handling.rejected(error), lost: () => handling.lost() };
}

/** The client sends only the first acknowledgment. `+WPI` asks for more time. */
function acknowledge(handoffs: Handoffs, message: StreamMessage, verb: string): void {
  const handling = handoffs.find(message);
  if (handling === undefined || message.didAck || verb === '+WPI') return;
  if (verb === '-NAK') handling.outcome = hasDeliveriesLeft(message) ? 'retried' : 'failed';
  if (verb === '+TER') handling.outcome = 'failed';
  if (endsAtReply.has(handling)) handling.end(handling.outcome);
}

/** `code`: 0 unless it is an error. As in HTTP, a code of the form 4xx blames the caller. */
function respond(handoffs: Handoffs, message: object, code: number): void {
  // The loop over an endpoint gets a message that is wrapped twice.
  const handling = handoffs.find(isMessage(message) ? message : (message as StreamMessage).msg);
  if (handling === undefined || responded.has(handling)) return;
  responded.add(handling);
  const blamesCaller = code >= 400 && code < 500;
  if (code !== 0) handling.detail = `service error ${code}`;
  if (code !== 0 && !blamesCaller) handling.outcome = 'failed';
  if (endsAtReply.has(handling)) handling.fulfilled();
}

function lacksAck(message: StreamMessage): boolean {
  return configs.get(message)?.ack_policy === 'explicit' && !message.didAck;
}

function hasDeliveriesLeft(message: StreamMessage): boolean {
  const limit = configs.get(message)?.max_deliver ?? -1;
  return limit <= 0 || Number(tokensOf(message)[2]) < limit;
}

function isStored(message: StreamMessage): boolean {
  return isMessage(dataProperty(message, 'msg')) && acknowledgment.test(textOf(message.msg._msg.reply));
}

/** The reply is `$JS.ACK.stream.consumer.deliveries.sequence.…`, with two more tokens before the stream on newer servers. */
function tokensOf({ msg }: StreamMessage): readonly string[] {
  const tokens = textOf(msg._msg.reply).split('.');
  return tokens.slice(tokens.length === 9 ? 2 : 4);
}

function handle(handoffs: Handoffs, subscription: Subscription, message: Message, handler?: unknown): Handling {
  const { subject, reply } = message._msg;
  return handoffs.handle({
    items: [
      { ...itemOf(textOf(subject), dataOf(message), textOf(reply), parentOf(message)), server: serverOf(message.publisher), attempt: 1 },
    ],
    subscriber: subscription.queue || subscription,
    handler: handler ?? (subscription.noIterator ? subscription.callback : undefined),
    ...(handler !== undefined && { key: [message] }),
  });
}

function handleStored(handoffs: Handoffs, stored: StreamMessage, handler?: unknown): Handling {
  const message = stored.msg;
  const [stream, consumer, deliveries, sequence] = tokensOf(stored);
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
    lacksAck: () => lacksAck(stored),
    willRetry: () => lacksAck(stored) && hasDeliveriesLeft(stored),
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
