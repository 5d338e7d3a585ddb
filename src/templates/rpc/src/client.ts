// Calls the methods of a contract on a server as if they were local functions.

import type { ZodType } from 'zod';
import { nameByDefault } from './annotations.ts';
import { type CallMethod, type CallOptions, type Client, type Contract, RpcError, type StreamMethod } from './contract.ts';
import type { Request } from './pendingCall.ts';
import { PendingCalls } from './pendingCalls.ts';
import { ItemQueue } from './stream.ts';

export interface ClientOptions {
  readonly port: number;
  readonly host?: string;
  /** The deadline of calls that set none. Streams have none by default. */
  readonly timeoutMs?: number;
  readonly heartbeatMs?: number;
}

/** Connects at the first call, and again when a call needs it, until `close`. */
export function connect<C extends Contract>(contract: C, options: ClientOptions): Client<C> & { readonly close: () => void } {
  const { port, host = '127.0.0.1', timeoutMs = 5000, heartbeatMs = 1000 } = options;
  nameByDefault();
  const calls = new PendingCalls({ port, host }, heartbeatMs);
  const methods = Object.entries(contract).map(([name, method]) => {
    const invoke = (input: unknown, { timeoutMs: ownTimeoutMs, signal }: CallOptions = {}): unknown =>
      'items' in method
        ? readStream(calls, method, { method: name, input, timeoutMs: ownTimeoutMs ?? Infinity, signal })
        : callMethod(calls, method, { method: name, input, timeoutMs: ownTimeoutMs ?? timeoutMs, signal });
    return [name, invoke] as const;
  });
  return { ...Object.fromEntries(methods), close: () => calls.close() } as Client<C> & { readonly close: () => void };
}

type CallRequest = Pick<Request, 'method' | 'input' | 'timeoutMs' | 'signal'>;

async function callMethod(calls: PendingCalls, { output, idempotent }: CallMethod, request: CallRequest): Promise<unknown> {
  const answer = await new Promise<unknown>((succeed, fail) => {
    calls.start({ ...request, afterLoss: idempotent ? 'sendAgain' : 'sendAgainToSameServer', succeed, fail });
  });
  return check(output, answer, request);
}

async function* readStream(calls: PendingCalls, { items }: StreamMethod, request: CallRequest): AsyncGenerator<unknown> {
  const queue = new ItemQueue((credits) => call.grant(credits));
  const call = calls.start({
    ...request,
    afterLoss: 'fail',
    receiveItem: (item) => queue.add(item),
    succeed: () => queue.end(),
    fail: (error) => queue.end(error),
  });
  try {
    for await (const item of queue.read()) yield check(items, item, request);
  } finally {
    call.cancel();
  }
}

/** The server may have another version of the contract. */
function check(schema: ZodType, value: unknown, { method }: CallRequest): unknown {
  const checked = schema.safeParse(value);
  if (checked.success) return checked.data;
  throw new RpcError('internal', `The answer to ${method} does not match the contract`, { cause: checked.error });
}
