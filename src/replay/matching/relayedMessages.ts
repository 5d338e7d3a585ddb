// Combines the two internal messages of a `postMessageToThread` call into one. Node.js relays these messages through the main thread.
//
//   worker A ──send──▶ receive, main thread, send ──▶ receive, worker B       The main thread relays a message as soon as it
//                       row n            row n + 1                            receives it, so the two rows are adjacent.

import type { UnmatchedReason } from '../../model/vocabulary.ts';
import { decodePeerThread, noListener } from '../../model/wire/nodePorts.ts';
import type { MessageFacts, MessageSink } from './messageList.ts';
import type { ThreadEndpoint } from './threadEndpoints.ts';

const mainThread = 0;

interface Send {
  readonly sender: ThreadEndpoint;
  readonly sendRow: number;
  readonly facts: MessageFacts;
}

/** A message from the main thread to a worker. `receiver`: undefined if it was not received. */
interface Relayed extends Send {
  readonly receiver: ThreadEndpoint | undefined;
  readonly receiveRow: number;
  readonly reason: UnmatchedReason;
}

/** Ignores Node's internal messages. Call {@link finish} after the last message. */
export class RelayedMessages implements MessageSink {
  readonly #messages: MessageSink;
  /** Messages from workers to other workers, by the row in which the main thread received them. */
  readonly #toRelay = new Map<string, Send>();
  readonly #relayed: Relayed[] = [];

  constructor(messages: MessageSink) {
    this.#messages = messages;
  }

  pair(sender: ThreadEndpoint, sendRow: number, receiver: ThreadEndpoint, receiveRow: number, facts: MessageFacts): void {
    const peerThread = peerThreadOf(sender, sendRow);
    if (peerThread === null) return;
    if (peerThread === mainThread) this.#deliver({ sender, sendRow, facts }, receiver, receiveRow);
    else if (isMain(sender)) this.#relayed.push({ sender, sendRow, receiver, receiveRow, reason: 'none', facts });
    else this.#toRelay.set(rowKey(receiver, receiveRow), { sender, sendRow, facts });
  }

  sent(sender: ThreadEndpoint, sendRow: number, reason: UnmatchedReason, facts: MessageFacts): void {
    const peerThread = peerThreadOf(sender, sendRow);
    if (peerThread === null) return;
    if (peerThread !== mainThread && isMain(sender))
      this.#relayed.push({ sender, sendRow, receiver: undefined, receiveRow: -1, reason, facts });
    else this.#messages.sent(sender, sendRow, reason, facts);
  }

  /** Ignores unmatched receives in the main thread, because they may be internal messages of Node.js. */
  received(receiver: ThreadEndpoint, receiveRow: number, reason: UnmatchedReason, facts: MessageFacts): void {
    if (!isMain(receiver)) this.#messages.received(receiver, receiveRow, reason, facts);
  }

  finish(): void {
    for (const { sender, sendRow, receiver, receiveRow, reason, facts } of this.#relayed) {
      const key = rowKey(sender, sendRow - 1);
      const origin = this.#toRelay.get(key);
      this.#toRelay.delete(key);
      if (receiver === undefined) {
        if (origin !== undefined) this.#messages.sent(origin.sender, origin.sendRow, reason, facts);
      } else if (origin === undefined) this.#messages.received(receiver, receiveRow, 'lost', facts);
      else this.#deliver(origin, receiver, receiveRow);
    }
    // These were not relayed, because the receiving thread did not exist.
    for (const { sender, sendRow, facts } of this.#toRelay.values()) this.#messages.sent(sender, sendRow, 'closed', facts);
  }

  #deliver({ sender, sendRow, facts }: Send, receiver: ThreadEndpoint, receiveRow: number): void {
    if (receiver.of.operations.bytes[receiveRow] === noListener) this.#messages.sent(sender, sendRow, 'closed', facts);
    else this.#messages.pair(sender, sendRow, receiver, receiveRow, facts);
  }
}

function peerThreadOf(sender: ThreadEndpoint, sendRow: number): number | null {
  return decodePeerThread(sender.of.operations.bytes[sendRow]);
}

function isMain({ of }: ThreadEndpoint): boolean {
  return of.threadId === mainThread;
}

function rowKey({ thread }: ThreadEndpoint, row: number): string {
  return `${thread} ${row}`;
}
