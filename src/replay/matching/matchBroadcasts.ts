// Matches messages on broadcast channels.
// All open channels with the same name receive each post, except the sender. Posts and receives are matched by their order.

import { filterRows } from '../../model/columns/selectRows.ts';
import { Posts } from './broadcastPosts.ts';
import { type MessageFacts, type MessageSink, undeliveredReason } from './messageList.ts';
import type { ThreadEndpoint } from './threadEndpoints.ts';

/**
 * Each open channel has a message for each post, even if it was not received. More unreceived messages than this mean damaged data, and
 * would fill the memory.
 */
const maxUnreceived = 1_000_000;

/** Adds the messages of endpoints with the transport `broadcastChannel`. O(messages + posts log posts). */
export function matchBroadcasts(threadEndpoints: readonly ThreadEndpoint[], messages: MessageSink): void {
  for (const group of Map.groupBy(threadEndpoints, groupName).values()) {
    const posts = new Posts(group);
    const facts: MessageFacts = { transport: 'broadcastChannel', bytes: null, name: group.map(nameOf).find(Boolean) ?? '', peer: '' };
    const known = knownUntil(group);
    const received = group.reduce((sum, endpoint) => sum + endpoint.in.length, 0);
    if (posts.order.length * group.length > received + maxUnreceived) {
      for (const post of posts.order) messages.sent(posts.senderOf(post), posts.row[post], 'ambiguous', facts);
      for (const receiver of group) for (const row of receiver.in) messages.received(receiver, row, 'ambiguous', facts);
    } else {
      for (const receiver of group) new ReceiverMatching(receiver, posts, known, facts, messages).match();
      for (const post of posts.order)
        if (!posts.isDelivered[post] && !posts.unsure.has(post)) messages.sent(posts.senderOf(post), posts.row[post], 'closed', facts);
    }
    posts.release();
  }
}

/** The key contains a time at which the channel was open, a hash of its name since version 0.8.0, and the name to show. */
export function broadcastName(key: string): string {
  return key.slice(key.indexOf(' ') + 1);
}

function nameOf({ of, index }: ThreadEndpoint): string {
  return broadcastName(of.endpoints[index].key);
}

function openSince({ of, index }: ThreadEndpoint): number {
  return Number.parseFloat(of.endpoints[index].key);
}

function groupName(endpoint: ThreadEndpoint): string {
  const { of, index } = endpoint;
  return `${of.process}${/^[\d.]+(#[1-9]\d*)/.exec(of.endpoints[index].key)?.[1] ?? ` ${nameOf(endpoint)}`}`;
}

/** Returns the time after which posts of some sender may be missing. */
function knownUntil(group: readonly ThreadEndpoint[]): number {
  return group.reduce((known, { of }) => (of.complete ? known : Math.min(known, of.endedNs)), Number.POSITIVE_INFINITY);
}

/** Matches the messages of one receiver. Its k-th receive is the k-th post while its channel was open, if the order of posts is certain. */
class ReceiverMatching {
  readonly #receiver: ThreadEndpoint;
  readonly #posts: Posts;
  readonly #knownUntil: number;
  readonly #facts: MessageFacts;
  readonly #messages: MessageSink;
  #next = 0;

  constructor(receiver: ThreadEndpoint, posts: Posts, knownUntil: number, facts: MessageFacts, messages: MessageSink) {
    this.#receiver = receiver;
    this.#posts = posts;
    this.#knownUntil = knownUntil;
    this.#facts = facts;
    this.#messages = messages;
  }

  match(): void {
    const { of, index } = this.#receiver;
    const { openedNs, closedNs } = of.endpoints[index];
    const since = openSince(this.#receiver);
    const until = closedNs ?? (of.complete ? of.endedNs : Number.POSITIVE_INFINITY);
    const posts = this.#posts;
    const { startNs, endNs } = posts;
    const delivered = filterRows(
      posts.order,
      (post) => posts.senderOf(post) !== this.#receiver && endNs[post] >= openedNs && startNs[post] <= until,
    );
    // It is unknown whether posts arrived while the channel was being opened. In that case, no receive can be matched.
    const isStartCertain = delivered.length === 0 || startNs[delivered[0]] >= since;
    // If receives are missing, an unsure post may be the reason, so those from it on can't be counted.
    const unsureAt = this.#receiver.in.length < delivered.length ? delivered.findIndex((post) => posts.unsure.has(post)) : -1;
    for (let first = 0; first < delivered.length;) {
      const end = posts.endOfOverlap(delivered, first);
      const isCertain = isStartCertain && posts.areOfOneThread(delivered, first, end) && startNs[delivered[end - 1]] <= this.#knownUntil;
      for (let at = first; at < end; at++) this.#deliver(delivered[at], isCertain && (unsureAt < 0 || at < unsureAt));
      first = end;
    }
    for (; this.#next < this.#receiver.in.length; this.#next++) {
      this.#messages.received(
        this.#receiver,
        this.#receiver.in[this.#next],
        Number.isFinite(this.#knownUntil) ? 'lost' : 'ambiguous',
        this.#facts,
      );
    }
  }

  #deliver(post: number, isCertain: boolean): void {
    const [posts, messages, receiver, facts] = [this.#posts, this.#messages, this.#receiver, this.#facts];
    const [sender, sendRow, row] = [posts.senderOf(post), posts.row[post], receiver.in[this.#next++]];
    if (row === undefined && posts.unsure.has(post)) return;
    posts.isDelivered[post] = 1;
    if (row === undefined) messages.sent(sender, sendRow, undeliveredReason(receiver, posts.startNs[post]), facts);
    else if (isCertain) messages.pair(sender, sendRow, receiver, row, facts);
    else {
      messages.sent(sender, sendRow, 'ambiguous', facts);
      messages.received(receiver, row, 'ambiguous', facts);
    }
  }
}
