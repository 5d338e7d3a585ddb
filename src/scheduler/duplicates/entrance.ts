// A port on loopback through which copies reach a server of this thread.
//
// The server's own port would not do: `cluster` passes its connections to any worker, and a server can stop listening during a trial.

import type { Server } from 'node:http';
import { type AddressInfo, createServer, Socket } from 'node:net';
import { type Copy, copyContext } from './copyContext.ts';

/** A program can tell its clients apart by these, so a copy has those of the client's own connection. */
const addressFields = ['remoteAddress', 'remoteFamily', 'localAddress', 'localPort'] as const;
const loopback = '127.0.0.1';
// Captured at startup, because a library for mocks replaces it.
const { connect } = Socket.prototype;

export class Entrance {
  #port: Promise<number> | undefined;
  /** By the client's end of each connection that has yet to be accepted. */
  readonly #awaited = new Map<Socket, (accepted: Socket) => void>();
  readonly #copies = new WeakMap<Socket, Copy>();

  /** Undefined unless the server's end of a connection has come through this entrance. */
  copyOf(socket: Socket): Copy | undefined {
    return this.#copies.get(socket);
  }

  /** Resolves when `server` has the connection, so that two requests that are written at once are also read at once. */
  async connect(server: Server, original: Socket, copy: Copy): Promise<Socket> {
    this.#port ??= this.#listen();
    const port = await this.#port;
    const client = new Socket().setNoDelay();
    Reflect.apply(connect, client, [port, loopback]);
    const accepted = await new Promise<Socket>((resolve, reject) => {
      this.#awaited.set(client, resolve);
      client.on('error', reject);
    }).finally(() => this.#awaited.delete(client));

    for (const name of addressFields) Object.defineProperty(accepted, name, { value: original[name], configurable: true });
    this.#copies.set(accepted, copy);
    copyContext.run(copy, () => server.emit('connection', accepted));
    return client;
  }

  #listen(): Promise<number> {
    const listener = createServer({ allowHalfOpen: true, noDelay: true }, (accepted) => {
      const client = [...this.#awaited.keys()].find(({ localPort }) => localPort === accepted.remotePort);
      if (client === undefined) accepted.destroy();
      else this.#awaited.get(client)!(accepted);
    });
    return new Promise((resolve, reject) => {
      listener.on('error', reject);
      listener.listen({ host: loopback, port: 0, exclusive: true }, () => resolve((listener.address() as AddressInfo).port)).unref();
    });
  }
}
