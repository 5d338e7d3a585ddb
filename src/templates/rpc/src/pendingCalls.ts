// The calls of a client that have no outcome yet: sends them, sends them again where that is safe, and ends each of them once.

import type { TcpNetConnectOpts } from 'node:net';
import { Alarm } from './alarm.ts';
import { mark } from './annotations.ts';
import type { Channel } from './channel.ts';
import { Connection } from './connection.ts';
import { type ErrorCode, errorCodes, RpcError } from './contract.ts';
import { PendingCall, type Request } from './pendingCall.ts';
import { encode, type ServerMessage } from './protocol.ts';
import { backoffMs, RetryBudget } from './retry.ts';

const maxAttempts = 5;
/** Confirming each answer would cost as much as a call. */
const maxUnconfirmed = 100;

export class PendingCalls {
  readonly #connection: Connection;
  readonly #calls = new Map<number, PendingCall>();
  readonly #alarm = new Alarm(() => this.#expire());
  readonly #budget = new RetryBudget();
  #lastId = 0;
  #isClosed = false;
  #unconfirmed: number[] = [];

  constructor(address: TcpNetConnectOpts, heartbeatMs: number) {
    this.#connection = new Connection(address, heartbeatMs, {
      isNeeded: () => this.#calls.size > 0,
      opened: () => this.#sendWaiting(),
      lost: (channel) => this.#recover(channel),
      receive: (message) => this.#receive(message),
    });
  }

  /** Throws an RpcError if the call can't be sent. */
  start(request: Request): PendingCall {
    if (this.#isClosed) throw new RpcError('cancelled', 'The client is closed');
    const call = new PendingCall(++this.#lastId, request, (ended, error) => this.#fail(ended, error));
    this.#calls.set(call.id, call);
    this.#alarm.setAt(call.deadlineMs);
    this.#budget.countCall();
    this.#send(call);
    return call;
  }

  close(): void {
    this.#isClosed = true;
    for (const call of this.#calls.values()) this.#fail(call, new RpcError('cancelled', 'The client was closed'));
    this.#alarm.clear();
    this.#connection.close();
  }

  /** Without a connection, the call waits for one. */
  #send(call: PendingCall): void {
    const { channel, session } = this.#connection;
    if (channel === undefined) return this.#connection.open();
    // Only the server that got the call first can recognize it.
    const isSafe = call.session === undefined || call.session === session || call.request.afterLoss === 'sendAgain';
    if (!isSafe) return this.#fail(call, new RpcError('connectionLost', `The server was lost during ${call.request.method}`));
    call.channel = channel;
    call.session = session;
    call.attempts += 1;
    channel.send(call.text, call.attempts > 1);
  }

  #sendWaiting(): void {
    for (const call of this.#calls.values()) {
      if (call.channel === undefined) this.#send(call);
    }
  }

  #recover(lost: Channel): void {
    for (const call of this.#calls.values()) {
      if (call.channel !== lost) continue;
      call.channel = undefined;
      const canRepeat = call.request.afterLoss !== 'fail' && call.attempts < maxAttempts;
      if (canRepeat) this.#send(call);
      else this.#fail(call, new RpcError('connectionLost', `The connection was lost during ${call.request.method}`));
    }
  }

  #receive(message: ServerMessage): void {
    if (message.kind === 'ping') this.#sendConfirmations();
    if (!('id' in message)) return;
    const call = this.#calls.get(message.id);
    if (message.kind === 'item') return call?.request.receiveItem?.(message.item);
    if (message.kind === 'error' && call !== undefined && this.#tryAgain(call, message.code)) return;
    this.#confirm(message.id);
    // The server only confirms a cancellation, as after `break` in a stream.
    if (call === undefined && message.kind === 'error' && message.code === 'cancelled') return;
    // The answer may have crossed a cancellation, or is too late.
    if (call === undefined) return mark('late answer ignored');
    if (message.kind === 'error') return this.#fail(call, new RpcError(message.code, message.message));
    this.#end(call);
    call.request.succeed(message.output);
  }

  /** Repeats a call that the server has refused, if that makes sense. */
  #tryAgain(call: PendingCall, code: ErrorCode): boolean {
    if (!errorCodes[code].retried || call.attempts === maxAttempts) return false;
    // A server that is stopping does not get the call again, so this retry adds no load.
    if (code !== 'unavailable' && !this.#budget.take()) return false;
    this.#calls.delete(call.id);
    call.tryLater(++this.#lastId, backoffMs(call.attempts), () => {
      if (call.channel === undefined) this.#send(call);
    });
    this.#calls.set(call.id, call);
    return true;
  }

  /** Lets the server forget an answer: together with others, or at the next heartbeat. */
  #confirm(id: number): void {
    this.#unconfirmed.push(id);
    if (this.#unconfirmed.length >= maxUnconfirmed) this.#sendConfirmations();
  }

  #sendConfirmations(): void {
    const { channel } = this.#connection;
    if (this.#unconfirmed.length === 0 || channel === undefined) return;
    channel.send(encode({ kind: 'confirm', ids: this.#unconfirmed }));
    this.#unconfirmed = [];
  }

  #expire(): void {
    const now = performance.now();
    for (const call of this.#calls.values()) {
      if (call.deadlineMs <= now) call.expire(this.#connection.lastError);
      else this.#alarm.setAt(call.deadlineMs);
    }
  }

  #fail(call: PendingCall, error: RpcError): void {
    this.#end(call);
    call.request.fail(error);
  }

  #end(call: PendingCall): void {
    this.#calls.delete(call.id);
    call.release();
  }
}
