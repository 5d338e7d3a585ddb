// Matches messages on message ports, by their order.
// A port can be transferred, so each end of a channel is held by a sequence of endpoints.
//
//   end a:  endpoint 1 of thread 0 ──transferred──▶ endpoint 4 of thread 2      The sends of all holders of end a, in order,
//   end b:  endpoint 2 of thread 0 ──transferred──▶ endpoint 3 of thread 1      match the receives of all holders of end b.

import type { Transport, UnmatchedReason } from '../../model/vocabulary.ts';
import { type MessageFacts, type MessageSink, undeliveredReason } from './messageList.ts';
import { RelayedMessages } from './relayedMessages.ts';
import type { ThreadEndpoint } from './threadEndpoints.ts';
import { WorkerStdio } from './workerStdio.ts';

/** The next send or receive to match at one end of a channel. */
interface Cursor {
  holder: number;
  row: number;
  /** Number of messages of all earlier holders. */
  before: number;
}

interface ChannelEnd {
  readonly holders: ThreadEndpoint[];
  readonly sent: Cursor;
  readonly received: Cursor;
}

interface Channel {
  readonly ends: readonly [ChannelEnd, ChannelEnd];
  readonly facts: MessageFacts;
  /** Whether the channel represents the start of a worker. Its one message only transfers ports, and is not added to the trace. */
  readonly isStart: boolean;
}

/** Adds the messages of endpoints whose transport uses message ports. O(operations + endpoints). */
export function matchPorts(threadEndpoints: readonly ThreadEndpoint[], messages: MessageSink): void {
  new PortMatching(threadEndpoints, messages).run();
}

class PortMatching {
  readonly #threadEndpoints: readonly ThreadEndpoint[];
  readonly #messages: MessageSink;
  readonly #stdio: WorkerStdio;
  readonly #relayed: RelayedMessages;
  readonly #channels = new Map<string, Channel>();
  /** By thread, then by id. */
  readonly #byEndpoint: ThreadEndpoint[][] = [];
  readonly #endOf = new Map<ThreadEndpoint, { readonly channel: Channel; readonly end: ChannelEnd }>();
  readonly #successors = new Map<ThreadEndpoint, ThreadEndpoint>();
  readonly #pending: Channel[] = [];

  constructor(threadEndpoints: readonly ThreadEndpoint[], messages: MessageSink) {
    this.#threadEndpoints = threadEndpoints;
    this.#messages = messages;
    this.#stdio = new WorkerStdio(messages);
    this.#relayed = new RelayedMessages(messages);
  }

  run(): void {
    for (const endpoint of this.#threadEndpoints) {
      this.#byEndpoint[endpoint.thread] ??= [];
      this.#byEndpoint[endpoint.thread][endpoint.index + 1] = endpoint;
    }
    for (const endpoint of this.#threadEndpoints) this.#holdByKey(endpoint);
    // The messages of a transferred port can be matched only after the message that transferred it.
    for (let channel = this.#pending.pop(); channel !== undefined; channel = this.#pending.pop()) {
      this.#advance(channel, channel.ends[0], channel.ends[1]);
      this.#advance(channel, channel.ends[1], channel.ends[0]);
    }
    for (const channel of this.#channels.values()) {
      this.#addUnmatched(channel, channel.ends[0], channel.ends[1]);
      this.#addUnmatched(channel, channel.ends[1], channel.ends[0]);
    }
    for (const endpoint of this.#threadEndpoints) if (!this.#endOf.has(endpoint)) this.#addUnknownEndpoint(endpoint);
    this.#relayed.finish();
  }

  #sinkOf({ facts }: Channel): MessageSink {
    if (facts.transport === 'workerStdio') return this.#stdio;
    return facts.transport === 'workerMessage' ? this.#relayed : this.#messages;
  }

  #holdByKey(endpoint: ThreadEndpoint): void {
    const { transport, key } = endpoint.of.endpoints[endpoint.index];
    if (key === '') return;
    const name = `${endpoint.of.process} ${transport} ${key.slice(0, -1)}`;
    let channel = this.#channels.get(name);
    if (channel === undefined) {
      channel = newChannel(transport, transport === 'worker' && key.at(-2) === 's');
      this.#channels.set(name, channel);
    }
    const end = channel.ends['ap'.includes(key.at(-1)!) ? 0 : 1];
    if (end.holders.length === 0) this.#hold(endpoint, channel, end);
  }

  /** Adds `endpoint` and its successors as holders of this end. Only in a corrupt trace, one of them already holds an end. */
  #hold(endpoint: ThreadEndpoint, channel: Channel, end: ChannelEnd): void {
    let holder: ThreadEndpoint | undefined = endpoint;
    for (; holder !== undefined && !this.#endOf.has(holder); holder = this.#successors.get(holder)) {
      end.holders.push(holder);
      this.#endOf.set(holder, { channel, end });
    }
    this.#pending.push(channel);
  }

  #advance(channel: Channel, from: ChannelEnd, to: ChannelEnd): void {
    for (;;) {
      const sender = skipToNext(from.holders, from.sent, 'out');
      const receiver = sender && skipToNext(to.holders, to.received, 'in');
      if (sender === undefined || receiver === undefined) return;
      const sendRow = sender.out[from.sent.row];
      const receiveRow = receiver.in[to.received.row];
      // If records are missing, the send and the receive can belong to different messages. Their ordinals show which one is ahead.
      const ahead =
        from.sent.before + sender.of.operations.ordinal[sendRow] - to.received.before - receiver.of.operations.ordinal[receiveRow];
      if (ahead <= 0) from.sent.row++;
      if (ahead >= 0) to.received.row++;
      if (ahead < 0) this.#sinkOf(channel).sent(sender, sendRow, 'lost', channel.facts);
      else if (ahead > 0) this.#sinkOf(channel).received(receiver, receiveRow, 'lost', channel.facts);
      if (ahead !== 0) continue;
      if (!channel.isStart) this.#sinkOf(channel).pair(sender, sendRow, receiver, receiveRow, channel.facts);
      this.#move(sender, sender.of.operations.moved.get(sendRow), receiver, receiver.of.operations.moved.get(receiveRow));
    }
  }

  #move(sender: ThreadEndpoint, left: readonly number[], receiver: ThreadEndpoint, arrived: readonly number[]): void {
    for (const [position, before] of left.entries()) {
      const holder = this.#byEndpoint[sender.thread][before];
      const successor = this.#byEndpoint[receiver.thread][arrived[position] ?? 0];
      if (holder === undefined || successor === undefined || this.#endOf.has(successor)) continue;
      this.#successors.set(holder, successor);
      const owner = this.#endOf.get(holder);
      if (owner !== undefined) this.#hold(successor, owner.channel, owner.end);
    }
  }

  #addUnmatched(channel: Channel, from: ChannelEnd, to: ChannelEnd): void {
    if (channel.isStart) return;
    for (
      let sender = skipToNext(from.holders, from.sent, 'out');
      sender !== undefined;
      sender = skipToNext(from.holders, from.sent, 'out')
    ) {
      const sendRow = sender.out[from.sent.row++];
      if (from.sent.row === sender.out.length && sender.of.endpoints[sender.index].isLastSendUnsure === true) continue;
      this.#sinkOf(channel).sent(sender, sendRow, this.#undeliveredReason(to, sender.of.operations.timeNs[sendRow]), channel.facts);
    }
    for (
      let receiver = skipToNext(to.holders, to.received, 'in');
      receiver !== undefined;
      receiver = skipToNext(to.holders, to.received, 'in')
    ) {
      const reason = from.holders.length === 0 ? 'peerNotTraced' : 'lost';
      this.#sinkOf(channel).received(receiver, receiver.in[to.received.row++], reason, channel.facts);
    }
  }

  #undeliveredReason(to: ChannelEnd, timeNs: number): UnmatchedReason {
    const holder = to.holders.at(-1);
    return holder === undefined ? 'peerNotTraced' : undeliveredReason(holder, timeNs);
  }

  /** Adds the messages of a port that was received in an unmatched message, so that its channel is unknown. */
  #addUnknownEndpoint(endpoint: ThreadEndpoint): void {
    const facts = newChannel(endpoint.of.endpoints[endpoint.index].transport, false).facts;
    for (const row of endpoint.out) this.#messages.sent(endpoint, row, 'lost', facts);
    for (const row of endpoint.in) this.#messages.received(endpoint, row, 'lost', facts);
  }
}

/** Moves the cursor to the next row and returns its holder; undefined if there are no more rows, unless a later transfer adds holders. */
function skipToNext(holders: readonly ThreadEndpoint[], cursor: Cursor, direction: 'out' | 'in'): ThreadEndpoint | undefined {
  for (; cursor.holder < holders.length; cursor.holder++, cursor.row = 0) {
    const holder = holders[cursor.holder];
    if (cursor.row < holder[direction].length) return holder;
    const { sent, received } = holder.of.endpoints[holder.index];
    cursor.before += direction === 'out' ? sent : received;
  }
  return undefined;
}

function newChannel(transport: Transport, isStart: boolean): Channel {
  const newEnd = (): ChannelEnd => ({
    holders: [],
    sent: { holder: 0, row: 0, before: 0 },
    received: { holder: 0, row: 0, before: 0 },
  });
  return { ends: [newEnd(), newEnd()], facts: { transport, bytes: null, name: '', peer: '' }, isStart };
}
