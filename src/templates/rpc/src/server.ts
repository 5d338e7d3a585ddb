// Serves a contract on a TCP port: accepts clients, recognizes those that come back, and stops without losing a call.

import { once } from 'node:events';
import { type AddressInfo, createServer, type Socket } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { Admission } from './admission.ts';
import { nameByDefault } from './annotations.ts';
import { type Channel, openChannel } from './channel.ts';
import type { Contract, Handlers } from './contract.ts';
import type { Service } from './dispatch.ts';
import { clientMessages, encode } from './protocol.ts';
import { Session } from './session.ts';

export interface ServerOptions {
  readonly port?: number;
  readonly host?: string;
  /** Further calls are refused, and their clients try again later. */
  readonly maxCalls?: number;
  readonly heartbeatMs?: number;
  /** How long the answers for a client that has lost its connection are kept. */
  readonly keepSessionMs?: number;
  /** Receives the errors of methods that are not an RpcError. Their callers get only the code `internal`. */
  readonly report?: (error: unknown, method: string) => void;
  /** Called when a client has sent a call again, because it has lost the answer. The method does not run again. */
  readonly repeated?: (method: string) => void;
}

export interface Server {
  readonly port: number;
  /** Answers the running calls, refuses new ones, then closes all connections. Calls that still run after `graceMs` are lost. */
  readonly stop: (graceMs?: number) => Promise<void>;
}

export async function serve<C extends Contract>(contract: C, handlers: Handlers<C>, options: ServerOptions = {}): Promise<Server> {
  const { port = 0, host = '127.0.0.1', maxCalls = 10_000, heartbeatMs = 1000, keepSessionMs = 60_000 } = options;
  nameByDefault(port);
  const report = options.report ?? ((error, method) => console.error(`${method} failed:`, error));
  const service = { contract, handlers, report, repeated: options.repeated ?? (() => {}) } as Service;
  const admission = new Admission(maxCalls);
  const sessions = new Map<string, Session>();
  /** Each with a promise that resolves when its client sends no further calls. */
  const channels = new Map<Channel, PromiseWithResolvers<void>>();

  function accept(socket: Socket): void {
    let session: Session | undefined;
    const channel = openChannel(socket, {
      schemas: clientMessages,
      heartbeatMs,
      receive(message) {
        if (message.kind === 'hello' && session === undefined) {
          session = sessions.get(message.session) ?? new Session(service, admission);
          sessions.set(session.id, session);
          session.connect(channel);
          channel.send(encode({ kind: 'hello', session: session.id }));
        }
        if (message.kind === 'drained') channels.get(channel)?.resolve();
        session?.receive(message);
      },
      closed() {
        channels.get(channel)?.resolve();
        channels.delete(channel);
        const ended = session;
        ended?.disconnect(channel, keepSessionMs, () => sessions.delete(ended.id));
      },
    });
    channels.set(channel, Promise.withResolvers());
    // A client that does not read its answers gets no further calls done.
    socket.on('data', () => {
      if (socket.writableNeedDrain) socket.pause().once('drain', () => socket.resume());
    });
  }

  const listener = createServer({ noDelay: true }, accept).listen(port, host);
  await once(listener, 'listening');

  async function stop(graceMs = 10_000): Promise<void> {
    const closed = once(listener.close(), 'close');
    for (const channel of channels.keys()) channel.send(encode({ kind: 'goodbye' }));
    for (const session of sessions.values()) session.endStreams('The server is stopping');
    const grace = sleep(graceMs, undefined, { ref: false });
    const farewells = [...channels.values()].map(({ promise }) => promise);
    await Promise.race([Promise.all([admission.drain(), ...farewells]), grace]);
    for (const channel of channels.keys()) channel.close();
    await Promise.race([closed, grace]);
    for (const channel of channels.keys()) channel.destroy();
  }

  return { port: (listener.address() as AddressInfo).port, stop };
}
