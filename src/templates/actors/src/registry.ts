// Knows the actors of a thread by name. Delivers messages to them, and replies to the senders of requests.

import { askerOf, dropped, markFailure, replied, sent, trace } from './annotations.ts';
import type { Clock } from './clock.ts';
import type { Failure } from './errors.ts';
import { watchersOf } from './names.ts';
import { PendingRequests } from './pendingRequests.ts';
import type { AskOptions, Reference } from './reference.ts';
import { type Outcome, type Reply, type ReplyAddress, replyOf } from './reply.ts';
import type { SupervisorEvent } from './supervisor.ts';

export interface Inbox {
  /** If the sender has to wait for room, returns a promise. */
  put(message: unknown): Promise<void> | undefined;
}

/** The connection to other threads. */
export interface Transport {
  /** Where to put messages for an actor that is not in this thread. Undefined if there is no such actor. */
  inboxFor(name: string): Inbox | undefined;
  reply(address: ReplyAddress, outcome: Outcome): void;
}

/** A message that no actor handles, or a reply that comes too late. */
export interface DeadLetter {
  readonly kind: 'deadLetter';
  readonly to: string;
  readonly reason: Failure['code'];
}

export type SystemEvent = SupervisorEvent | DeadLetter;

const defaultTimeoutMs = 5000;

export class Registry {
  readonly #requests: PendingRequests;
  /** Undefined if there is only one thread. */
  transport: Transport | undefined;
  readonly #thread: number;
  /** Decided once, so that no message pays for the question. */
  readonly isTraced = trace.hasSubscribers;
  readonly clock: Clock;
  readonly report: (event: SystemEvent) => void;
  readonly #inboxes = new Map<string, Inbox>();
  /** For each actor, a promise that resolves when it has stopped for good. */
  readonly #ends = new Map<string, PromiseWithResolvers<void>>();

  constructor(thread: number, clock: Clock, report: (event: SystemEvent) => void) {
    this.#requests = new PendingRequests(clock);
    this.#thread = thread;
    this.clock = clock;
    this.report = report;
  }

  /** From now on, messages to the name go to this inbox. */
  open(name: string, inbox: Inbox): void {
    const current = this.#inboxes.get(name);
    if (current === inbox) return;
    if (current !== undefined) throw new Error(`There is already an actor with the name "${name}".`);
    const end = Promise.withResolvers<void>();
    this.#inboxes.set(name, inbox);
    this.#ends.set(name, end);
    // Those who watch the actor from another thread get the reply when it has ended.
    this.#inboxes.set(watchersOf(name), { put: (request) => void end.promise.then(() => replyOf(request)?.(undefined)) });
  }

  /** From now on, messages to the name are dead letters. Returns false if the name belongs to another inbox. */
  close(name: string, inbox: Inbox): boolean {
    if (this.#inboxes.get(name) !== inbox) return false;
    this.#inboxes.delete(name);
    this.#inboxes.delete(watchersOf(name));
    this.#ends.get(name)?.resolve();
    this.#ends.delete(name);
    return true;
  }

  has(name: string): boolean {
    return this.#inboxes.has(name);
  }

  deliver(name: string, message: unknown): Promise<void> | undefined {
    const inbox = this.#inboxes.get(name) ?? this.transport?.inboxFor(name);
    if (inbox !== undefined) return inbox.put(message);
    this.reject(name, message, 'stopped');
    return undefined;
  }

  /** For a message that no actor handles. A request fails with the reason; other messages are reported as dead letters. */
  reject(to: string, message: unknown, reason: Failure['code']): void {
    dropped(to, message);
    const reply = replyOf(message);
    if (reply === undefined) this.report({ kind: 'deadLetter', to, reason });
    else reply.fail({ code: reason, actor: to });
  }

  /** Sends a request to an actor, or to another inbox that is responsible for it. */
  ask(to: string, request: object, { timeoutMs = defaultTimeoutMs }: AskOptions = {}, inbox?: Inbox): Promise<unknown> {
    const { id, reply } = this.#requests.add(to, timeoutMs);
    const message = { ...request, reply: this.replyTo({ thread: this.#thread, request: id, deadlineMs: this.clock.now() + timeoutMs }) };
    void (inbox === undefined ? this.deliver(to, message) : inbox.put(message));
    return reply;
  }

  /** Like `ask`, but the Messages view shows the request and what becomes of it. */
  #askTraced(to: string, request: object, { timeoutMs = defaultTimeoutMs }: AskOptions = {}): Promise<unknown> {
    const { id, reply } = this.#requests.add(to, timeoutMs);
    const address = { thread: this.#thread, request: id, deadlineMs: this.clock.now() + timeoutMs, asker: askerOf(request) };
    void this.deliver(to, sent(to, { ...request, reply: this.replyTo(address) }));
    return markFailure(request, reply);
  }

  replyTo(address: ReplyAddress): Reply<unknown> {
    const fail = (failure: Failure) => this.#answer(address, failure);
    const isExpired = () => this.clock.now() >= address.deadlineMs;
    return Object.assign((value: unknown) => this.#answer(address, { value }), { address, isExpired, fail });
  }

  #answer(address: ReplyAddress, outcome: Outcome): void {
    replied('send', address, outcome);
    this.reply(address, outcome);
  }

  reply(address: ReplyAddress, outcome: Outcome): void {
    if (address.thread === this.#thread) replied('receive', address, outcome);
    if (address.thread !== this.#thread) this.transport?.reply(address, outcome);
    else if (!this.#requests.settle(address.request, outcome) && 'value' in outcome) {
      this.report({ kind: 'deadLetter', to: `the sender of request ${address.request}`, reason: 'timeout' });
    }
  }

  reference(name: string): Reference<unknown> {
    const { isTraced } = this;
    return {
      name,
      tell: isTraced ? (message) => this.deliver(name, sent(name, message)) : (message) => this.deliver(name, message),
      ask: isTraced
        ? (request, options) => this.#askTraced(name, request, options)
        : (request, options) => this.ask(name, request, options),
      watch: () => this.watch(name),
    };
  }

  /** Resolves when the actor has stopped for good, or if there is none. */
  watch(name: string): Promise<void> {
    return this.#ends.get(name)?.promise ?? this.ask(watchersOf(name), {}, { timeoutMs: Infinity }).then(ignore, ignore);
  }
}

const ignore = () => {};
