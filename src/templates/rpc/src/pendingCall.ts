// One call at its caller, while it has no outcome.

import { mark } from './annotations.ts';
import type { Channel } from './channel.ts';
import { RpcError } from './contract.ts';
import { encode } from './protocol.ts';
import { maxBufferedItems } from './stream.ts';

export interface Request {
  readonly method: string;
  readonly input: unknown;
  readonly timeoutMs: number;
  readonly signal: AbortSignal | undefined;
  /** What happens to a call that a server may have run when the connection is lost. */
  readonly afterLoss: 'sendAgain' | 'sendAgainToSameServer' | 'fail';
  readonly succeed: (output: unknown) => void;
  readonly fail: (error: RpcError) => void;
  /** Only a stream has items. */
  readonly receiveItem?: (item: unknown) => void;
}

export class PendingCall {
  /** Also the idempotency key: it stays the same when the call is sent again after a lost connection. */
  id: number;
  readonly request: Request;
  /** A time of `performance.now()`, or Infinity. */
  readonly deadlineMs: number;
  text: string;
  /** The connection on which the answer is expected. */
  channel: Channel | undefined;
  /** The session in which a server may have run the call. */
  session: string | undefined;
  attempts = 0;
  readonly #fail: (call: PendingCall, error: RpcError) => void;
  #nextAttempt: NodeJS.Timeout | undefined;

  /** Throws an RpcError if the call can't be sent. */
  constructor(id: number, request: Request, fail: (call: PendingCall, error: RpcError) => void) {
    const { timeoutMs, signal } = request;
    if (signal?.aborted) throw new RpcError('cancelled', 'The call was cancelled before it started', { cause: signal.reason });
    this.id = id;
    this.request = request;
    this.deadlineMs = performance.now() + timeoutMs;
    this.text = this.#encode();
    this.#fail = fail;
    signal?.addEventListener('abort', this.cancel);
  }

  /** Allows the server to send further items. */
  grant(items: number): void {
    this.channel?.send(encode({ kind: 'credit', id: this.id, items }));
  }

  readonly cancel = (): void => {
    this.channel?.send(encode({ kind: 'cancel', id: this.id }));
    this.#fail(this, new RpcError('cancelled', 'The caller has cancelled the call', { cause: this.request.signal?.reason }));
  };

  /** The reason is that of the last lost connection. */
  expire(cause: Error | undefined): void {
    const { method, timeoutMs } = this.request;
    mark(`deadline of ${method}`);
    const error =
      this.session === undefined
        ? new RpcError('unavailable', `No server took ${method} within ${timeoutMs} ms`, { cause })
        : new RpcError('deadlineExceeded', `No answer to ${method} within ${timeoutMs} ms`);
    this.#fail(this, error);
  }

  /** Prepares another attempt after a refusal. It has a new id, because a server expects ids in order. */
  tryLater(id: number, delayMs: number, attempt: () => void): void {
    this.id = id;
    this.text = this.#encode();
    this.channel = undefined;
    this.session = undefined;
    clearTimeout(this.#nextAttempt);
    this.#nextAttempt = setTimeout(attempt, delayMs);
  }

  /** The call has its outcome. */
  release(): void {
    this.channel = undefined;
    clearTimeout(this.#nextAttempt);
    this.request.signal?.removeEventListener('abort', this.cancel);
  }

  #encode(): string {
    const { id, deadlineMs, request } = this;
    const { method, input, receiveItem } = request;
    const credits = receiveItem === undefined ? undefined : maxBufferedItems;
    try {
      return encode({ kind: 'call', id, method, input, deadlineMs: deadlineMs === Infinity ? undefined : Math.ceil(deadlineMs), credits });
    } catch (cause) {
      throw new RpcError('invalidArgument', `The input of ${method} can't be sent`, { cause });
    }
  }
}
