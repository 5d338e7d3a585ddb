// One end of the connection between two threads. What is sent in one turn of the event loop travels as one batch, because a batch costs
// little more than a single message.

import { contentOf } from '../annotations.ts';
import { messageOf } from '../errors.ts';
import { defaultMailbox, type MailboxOptions } from '../mailbox.ts';
import type { Registry } from '../registry.ts';
import { replyOf } from '../reply.ts';
import { type Frame, splitFrames } from './frames.ts';
import { Outbox } from './outbox.ts';
import { packFrame } from './packFrame.ts';
import { SentRequests } from './sentRequests.ts';

/** A larger batch saves little more, and the other thread would have nothing to do meanwhile. */
const maxMessagesInBatch = 250;

export class Connection {
  readonly #registry: Registry;
  readonly #sendToOtherEnd: (batch: readonly Frame[]) => void;
  /** By the name of the actor at the other end. Each exists only while something is on the way. */
  readonly #outboxes = new Map<string, Outbox>();
  readonly #sentRequests = new SentRequests();
  #batch: Frame[] = [];
  #messagesInBatch = 0;

  /** `send` throws if something in the batch can't be cloned. */
  constructor(registry: Registry, send: (batch: readonly Frame[]) => void) {
    this.#registry = registry;
    this.#sendToOtherEnd = send;
  }

  /** Takes messages for an actor at the other end. */
  outbox(name: string, mailbox: MailboxOptions = defaultMailbox): Outbox {
    const existing = this.#outboxes.get(name);
    if (existing !== undefined) return existing;
    const outbox = new Outbox(
      mailbox,
      (message) => this.#sendMessage(name, message),
      (message) => this.#registry.reject(name, message, 'mailboxFull'),
    );
    this.#outboxes.set(name, outbox);
    return outbox;
  }

  send(frame: Frame): void {
    if (this.#batch.length === 0) setImmediate(() => this.#sendBatch());
    this.#batch.push(frame);
  }

  #sendMessage(to: string, message: unknown): void {
    const reply = replyOf(message);
    const last = this.#batch.at(-1);
    if (reply !== undefined) {
      this.#sentRequests.add(reply);
      this.send({ kind: 'request', to, request: { ...(message as object), reply: undefined }, address: reply.address });
    } else if (last?.kind === 'messages' && last.to === to) last.messages.push(message);
    else this.send({ kind: 'messages', to, messages: [message] });
    if (++this.#messagesInBatch === maxMessagesInBatch) this.#sendBatch();
  }

  #sendBatch(): void {
    const batch = this.#batch;
    if (batch.length === 0) return;
    this.#batch = [];
    this.#messagesInBatch = 0;
    try {
      this.#sendToOtherEnd(batch.map(packFrame));
    } catch {
      // One of the messages can't be cloned. The others must arrive all the same, and in their order.
      for (const frame of splitFrames(batch)) this.#sendAlone(frame);
    }
  }

  #sendAlone(frame: Frame): void {
    try {
      this.#sendToOtherEnd([frame]);
    } catch (error) {
      this.#refuse(frame, messageOf(error));
    }
  }

  #refuse(frame: Frame, details: string): void {
    if (frame.kind === 'outcome') this.send({ ...frame, outcome: { code: 'notCloneable', actor: 'the sender', details } });
    if (frame.kind === 'request') {
      this.#sentRequests.remove(frame.address);
      this.#registry.reply(frame.address, { code: 'notCloneable', actor: frame.to, details });
    }
    if (frame.kind === 'messages') this.#registry.reject(frame.to, frame.messages[0], 'notCloneable');
    if (frame.kind === 'request' || frame.kind === 'messages') this.#accepted(frame.to, 1);
  }

  #accepted(to: string, count: number): void {
    const outbox = this.#outboxes.get(to);
    outbox?.accepted(count);
    if (outbox?.isEmpty) this.#outboxes.delete(to);
  }

  /** Sends what waits for room, because the actor is about to end. */
  flush(to: string): void {
    this.#outboxes.get(to)?.flush();
  }

  /** Removes and returns the messages for an actor that were not sent. */
  takeBack(to: string): unknown[] {
    return this.#outboxes.get(to)?.clear() ?? [];
  }

  /** Called when the other end has died. Messages that still wait here go to the next life of their actor. */
  lose(cause: Error): void {
    this.#sentRequests.failAll({ code: 'workerDied', details: cause.message, cause });
    for (const name of this.#outboxes.keys()) {
      for (const message of this.takeBack(name)) void this.#registry.deliver(name, message);
    }
  }

  receive(batch: readonly Frame[]): void {
    for (const frame of batch) this.#receiveFrame(frame);
  }

  #receiveFrame(frame: Frame): void {
    switch (frame.kind) {
      case 'messages':
        return this.#deliver(frame.to, frame.messages);
      case 'packedMessages':
        return this.#deliver(frame.to, JSON.parse(frame.json));
      case 'request':
        return this.#deliver(frame.to, [{ ...frame.request, reply: this.#registry.replyTo(frame.address) }]);
      case 'accepted':
        return this.#accepted(frame.to, frame.count);
      case 'outcome':
        this.#sentRequests.remove(frame.address);
        return this.#registry.reply(frame.address, frame.outcome);
      case 'event':
        return this.#registry.report(frame.event);
    }
  }

  #deliver(to: string, messages: readonly unknown[]): void {
    for (const message of messages) {
      // The other end can be traced although this one is not.
      const room = this.#registry.deliver(to, this.#registry.isTraced ? message : contentOf(message));
      if (room === undefined) this.#sendAccepted(to);
      else void room.then(() => this.#sendAccepted(to));
    }
  }

  #sendAccepted(to: string): void {
    const last = this.#batch.at(-1);
    if (last?.kind === 'accepted' && last.to === to) last.count++;
    else this.send({ kind: 'accepted', to, count: 1 });
  }
}
