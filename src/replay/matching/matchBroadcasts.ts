// Matches messages on broadcast channels.
// All open channels with the same name receive each post, except the sender. Posts and receives are matched by their order.

import { type MessageFacts, type MessageSink, undeliveredReason } from './messageList.ts';
import type { ThreadEndpoint } from './threadEndpoints.ts';

interface Post {
  readonly sender: ThreadEndpoint;
  readonly row: number;
  readonly startNs: number;
  readonly endNs: number;
  delivered: boolean;
}

/**
 * Each open channel has a message for each post, even if it was not received. More unreceived messages than this mean damaged data, and
 * would fill the memory.
 */
const maxUnreceived = 1_000_000;

/** Adds the messages of endpoints with the transport `broadcastChannel`. O(messages + posts log posts). */
export function matchBroadcasts(threadEndpoints: readonly ThreadEndpoint[], messages: MessageSink): void {
  for (const group of Map.groupBy(threadEndpoints, groupName).values()) {
    const posts = postsOf(group);
    const facts: MessageFacts = { transport: 'broadcastChannel', bytes: null, name: nameOf(group[0]), peer: '' };
    const known = knownUntil(group);
    const received = group.reduce((sum, endpoint) => sum + endpoint.in.length, 0);
    if (posts.length * group.length > received + maxUnreceived) {
      for (const { sender, row } of posts) messages.sent(sender, row, 'ambiguous', facts);
      for (const receiver of group) for (const row of receiver.in) messages.received(receiver, row, 'ambiguous', facts);
      continue;
    }
    for (const receiver of group) new ReceiverMatching(receiver, posts, known, facts, messages).match();
    for (const post of posts) if (!post.delivered) messages.sent(post.sender, post.row, 'closed', facts);
  }
}

/** The key contains a time at which the channel was open, and its name. */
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
  return `${endpoint.of.process} ${nameOf(endpoint)}`;
}

function postsOf(group: readonly ThreadEndpoint[]): readonly Post[] {
  const posts: Post[] = [];
  for (const sender of group) {
    const { timeNs, bytes } = sender.of.operations;
    for (const row of sender.out) posts.push({ sender, row, startNs: timeNs[row], endNs: timeNs[row] + bytes[row], delivered: false });
  }
  return posts.sort((a, b) => a.startNs - b.startNs);
}

/** Returns the time after which posts of some sender may be missing. */
function knownUntil(group: readonly ThreadEndpoint[]): number {
  return group.reduce((known, { of }) => (of.complete ? known : Math.min(known, of.endedNs)), Number.POSITIVE_INFINITY);
}

/** Matches the messages of one receiver. Its k-th receive is the k-th post while its channel was open, if the order of posts is certain. */
class ReceiverMatching {
  readonly #receiver: ThreadEndpoint;
  readonly #posts: readonly Post[];
  readonly #knownUntil: number;
  readonly #facts: MessageFacts;
  readonly #messages: MessageSink;
  #next = 0;

  constructor(receiver: ThreadEndpoint, posts: readonly Post[], knownUntil: number, facts: MessageFacts, messages: MessageSink) {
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
    const delivered = this.#posts.filter(
      ({ sender, startNs, endNs }) => sender !== this.#receiver && endNs >= openedNs && startNs <= until,
    );
    // It is unknown whether posts arrived while the channel was being opened. In that case, no receive can be matched.
    const isStartCertain = delivered[0] === undefined || delivered[0].startNs >= since;
    for (let first = 0; first < delivered.length; ) {
      const end = endOfOverlap(delivered, first);
      const posts = delivered.slice(first, end);
      const isOrdered = posts.every(({ sender }) => sender.thread === posts[0].sender.thread);
      const isCertain = isStartCertain && isOrdered && posts.at(-1)!.startNs <= this.#knownUntil;
      for (const post of posts) isCertain ? this.#certain(post) : this.#uncertain(post);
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

  #certain(post: Post): void {
    post.delivered = true;
    const row = this.#receiver.in[this.#next++];
    if (row === undefined) this.#messages.sent(post.sender, post.row, undeliveredReason(this.#receiver, post.startNs), this.#facts);
    else this.#messages.pair(post.sender, post.row, this.#receiver, row, this.#facts);
  }

  #uncertain(post: Post): void {
    post.delivered = true;
    const row = this.#receiver.in[this.#next++];
    this.#messages.sent(
      post.sender,
      post.row,
      row === undefined ? undeliveredReason(this.#receiver, post.startNs) : 'ambiguous',
      this.#facts,
    );
    if (row !== undefined) this.#messages.received(this.#receiver, row, 'ambiguous', this.#facts);
  }
}

/** Returns the end of the range of posts, starting at `first`, in which each post overlaps an earlier one. */
function endOfOverlap(posts: readonly Post[], first: number): number {
  let { endNs } = posts[first];
  let end = first + 1;
  for (; end < posts.length && posts[end].startNs <= endNs; end++) endNs = Math.max(endNs, posts[end].endNs);
  return end;
}
