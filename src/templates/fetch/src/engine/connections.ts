// The connections to all origins: reused, limited in number, and opened a few at a time.

import type { Socket } from 'node:net';
import { createSecureContext, getCACertificates } from 'node:tls';
import { buildConnector, Client, type Dispatcher } from 'undici';
import type { Settings } from '../settings.ts';
import { findProxy } from './proxy.ts';

/** A TLS handshake takes as much CPU time as 20 requests. A thousand at once would block the thread, and time out together. */
export const handshakesPerTick = 10;
const tickMs = 20;

export class Connection {
  readonly origin: string;
  readonly client: Dispatcher;
  isBroken = false;
  #socket: Socket | undefined;

  constructor(origin: string, connector: buildConnector.connector, proxy: Dispatcher | undefined) {
    this.origin = origin;
    // The socket is kept, because `client.destroy` does not close one that is still connecting.
    const connect: buildConnector.connector = (options, callback) => {
      this.#socket = connector(options, callback) as unknown as Socket;
    };
    this.client = proxy ?? new Client(origin, { connect, headersTimeout: 0, bodyTimeout: 0 });
  }

  /** Later, because undici may be in the middle of parsing a response. */
  close(): void {
    queueMicrotask(() => {
      void this.client.destroy();
      this.#socket?.destroy();
    });
  }
}

export class Connections {
  readonly #max: number;
  readonly #connector: buildConnector.connector;
  readonly #createProxy: (() => Dispatcher) | undefined;
  /** By origin. No list is empty, and the oldest is first. */
  readonly #idle = new Map<string, Connection[]>();
  readonly #waiting = new Set<() => void>();
  #open = 0;
  #handshakes = 0;
  #tick: NodeJS.Timeout | undefined;

  constructor({ connections, ca }: Settings) {
    this.#max = connections;
    const secureContext = createSecureContext(ca === undefined ? {} : { ca: [...getCACertificates(), ca] });
    this.#connector = buildConnector({ secureContext, allowH2: false, timeout: 0 });
    this.#createProxy = findProxy(secureContext);
  }

  /** Returns a connection, or calls `wake` when it is time to ask again. Fewer than the maximum must be in use. */
  acquire(origin: string, wake: () => void): Connection | undefined {
    if (this.#idle.has(origin)) return this.#takeIdle(origin);
    this.#tick ??= setTimeout(() => this.#allowHandshakes(), tickMs);
    if (this.#handshakes === handshakesPerTick) {
      this.#waiting.add(wake);
      return undefined;
    }
    if (this.#open >= this.#max) this.#discard(this.#takeIdle(this.#idle.keys().next().value!));
    this.#handshakes++;
    this.#open++;
    return new Connection(origin, this.#connector, this.#createProxy?.());
  }

  release(connection: Connection): void {
    if (connection.isBroken) this.#discard(connection);
    else if (this.#idle.has(connection.origin)) this.#idle.get(connection.origin)!.push(connection);
    else this.#idle.set(connection.origin, [connection]);
  }

  close(): void {
    clearTimeout(this.#tick);
    for (const connection of [...this.#idle.values()].flat()) connection.close();
  }

  #takeIdle(origin: string): Connection {
    const idle = this.#idle.get(origin)!;
    if (idle.length === 1) this.#idle.delete(origin);
    return idle.pop()!;
  }

  #discard(connection: Connection): void {
    this.#open--;
    connection.close();
  }

  #allowHandshakes(): void {
    this.#tick = undefined;
    this.#handshakes = 0;
    for (const wake of this.#waiting) {
      if (this.#handshakes === handshakesPerTick) return;
      this.#waiting.delete(wake);
      wake();
    }
  }
}
