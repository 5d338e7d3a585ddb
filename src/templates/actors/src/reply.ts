// Requests and replies. A request is a message with a `reply` function. The receiver calls it now or later, or forwards the request to
// another actor, which replies instead.

import type { Failure } from './errors.ts';

export interface Reply<Value> {
  (value: Value): void;
  readonly address: ReplyAddress;
  /** Whether the sender has stopped waiting. */
  readonly isExpired: () => boolean;
  /** Called by the system if there will be no reply. */
  readonly fail: (failure: Failure) => void;
}

/** The thread that sent the request, the number of the request there, and how long the sender waits, in the time of `Clock`. */
export interface ReplyAddress {
  readonly thread: number;
  readonly request: number;
  readonly deadlineMs: number;
  /** Only while the program is traced: who has sent which kind of request. */
  readonly asker?: { readonly node: string; readonly kind: string; readonly replyId: string };
}

/** What comes back to the sender of a request. */
export type Outcome = { readonly value: unknown } | Failure;

/** Those of an actor's messages that are requests. */
export type Request<Message> = Extract<Message, { readonly kind: string; readonly reply: Reply<never> }>;

type RequestOfKind<Message, Kind> = Message extends { readonly kind: infer Kinds; readonly reply: Reply<never> }
  ? Kind extends Kinds
    ? Message
    : never
  : never;

/** A request as its sender writes it. The system adds `reply`. */
export type RequestWithoutReply<Message, Kind> = { readonly kind: Kind } & Omit<RequestOfKind<Message, Kind>, 'kind' | 'reply'>;

export type ReplyValue<Message, Kind> = RequestOfKind<Message, Kind> extends { readonly reply: Reply<infer Value> } ? Value : never;

/** The reply function of a request; undefined for other messages. */
export function replyOf(message: unknown): Reply<unknown> | undefined {
  if (typeof message !== 'object' || message === null || !('reply' in message)) return undefined;
  const { reply } = message;
  return typeof reply === 'function' && 'address' in reply ? (reply as Reply<unknown>) : undefined;
}

/** Whether the message is a request whose sender has stopped waiting for the reply. */
export function isExpired(message: unknown): boolean {
  return replyOf(message)?.isExpired() ?? false;
}
