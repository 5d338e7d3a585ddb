// Tells Trace Concurrency what actors and supervisors do, for its Messages view. Without it, nobody listens, and nothing here allocates.

import { AsyncLocalStorage } from 'node:async_hooks';
import { channel } from 'node:diagnostics_channel';
import { type ActorError, isDeathOfWorker } from './errors.ts';
import type { Actor, Environment, ExitReason, Life } from './life.ts';
import { Mailbox, type MailboxOptions } from './mailbox.ts';
import { type Outcome, type Reply, type ReplyAddress, replyOf } from './reply.ts';

export const trace = channel('trace-concurrency');

const runningActor = new AsyncLocalStorage<string>();
const crashed = new Set<string>();

/** The actor whose code is running. All other code is one node. */
export const currentNode = (): string => runningActor.getStore() ?? 'outside';

export function beginAs(actor: Actor<unknown>, environment: Environment): Promise<Life> {
  if (!trace.hasSubscribers) return actor.begin(environment);
  // From its own thread, so that the end of a worker also ends an actor that has had no message.
  trace.publish({ node: environment.self.name, state: { status: 'running' } });
  return runningActor.run(environment.self.name, () => actor.begin(environment));
}

/** Puts a text on the line of the running actor. */
export function mark(text: string, node?: string): void {
  if (trace.hasSubscribers) trace.publish({ node: node ?? currentNode(), mark: text, depth: 1 });
}

/** Carries the id of a send to the receiver, in any thread. The system finds `reply` where it is in a request. */
interface Envelope {
  readonly tracedSendId: string;
  readonly content: unknown;
  readonly reply: Reply<unknown> | undefined;
}

const isEnvelope = (message: unknown): message is Envelope => (message as Envelope | undefined)?.tracedSendId !== undefined;

function kindOf(message: unknown): string {
  const { kind } = Object(message);
  return typeof kind === 'string' ? kind : 'message';
}

/** Returns what to deliver instead of the message. */
export function sent(to: string, message: unknown): Envelope {
  const [tracedSendId, reply] = [crypto.randomUUID(), replyOf(message)];
  trace.publish({ node: currentNode(), send: tracedSendId, to, name: kindOf(message), depth: reply ? 3 : 2 });
  return { tracedSendId, content: reply ? { ...(message as object), reply: undefined } : message, reply };
}

/** The message as it was sent. */
export function contentOf(message: unknown): unknown {
  if (!isEnvelope(message)) return message;
  return message.reply ? { ...(message.content as object), reply: message.reply } : message.content;
}

/** A message arrives when its actor takes it. */
export class TracedMailbox extends Mailbox<unknown> {
  readonly #node: string;

  constructor(node: string, options: MailboxOptions, onDrop: (message: unknown) => void) {
    super(options, onDrop);
    this.#node = node;
  }

  override take(): unknown {
    const message = super.take();
    if (isEnvelope(message)) trace.publish({ node: this.#node, receive: message.tracedSendId, depth: 1 });
    return contentOf(message);
  }

  override clear(): unknown[] {
    return Array.from({ length: this.size }, () => super.take());
  }
}

export function dropped(to: string, message: unknown): void {
  if (isEnvelope(message)) trace.publish({ node: to, dropped: message.tracedSendId, to });
}

export const askerOf = (request: object) => ({ node: currentNode(), kind: kindOf(request), replyId: crypto.randomUUID() });

/** Other failures don't come from the actor, so they have no arrow. */
export function replied(end: 'send' | 'receive', { asker }: ReplyAddress, outcome: Outcome): void {
  if (asker === undefined || ('code' in outcome && outcome.code !== 'crashed')) return;
  const [id, name] = [asker.replyId, `${asker.kind} ${'code' in outcome ? 'error' : 'reply'}`];
  trace.publish(
    end === 'send'
      ? { node: currentNode(), send: id, to: asker.node, name, reply: true, depth: 3 }
      : { node: asker.node, receive: id, depth: 1 },
  );
}

export function markFailure(request: object, reply: Promise<unknown>): Promise<unknown> {
  return reply.catch((error: ActorError) => {
    mark(`${kindOf(request)} failed: ${error.code}`);
    throw error;
  });
}

/** An actor that is spawned has a supervisor of the same name, which needs no arrows. */
export function signal(node: string, to: string, name: 'start' | 'started' | 'stop' | 'stopped' | 'crashed'): void {
  if (!trace.hasSubscribers || node === to) return;
  trace.publish({ node, send: name, to, name, depth: 2 });
  trace.publish({ node: to, receive: name, depth: 2 });
}

export function starting(supervisor: string, node: string): void {
  if (!trace.hasSubscribers) return;
  if (crashed.delete(node)) trace.publish({ node, down: false });
  signal(supervisor, node, 'start');
  trace.publish({ node, state: { status: 'running' } });
}

export function exited(supervisor: string, node: string, reason: ExitReason): void {
  if (!trace.hasSubscribers) return;
  if (reason.kind === 'crashed') crashed.add(node);
  // The tracer draws the end of a worker by itself, and a dead actor sends nothing.
  if (reason.kind === 'crashed' && isDeathOfWorker(reason.error)) return mark(`worker of ${node} is gone`, supervisor);
  signal(node, supervisor, reason.kind === 'crashed' ? 'crashed' : 'stopped');
  if (reason.kind !== 'crashed') return trace.publish({ node, state: { status: 'stopped' } });
  trace.publish({ node, down: reason.error.message.slice(0, 100) || true });
}
