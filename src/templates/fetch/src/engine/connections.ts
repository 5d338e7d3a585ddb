// The connections to all origins: reused, limited in number, and opened a few at a time.
// Each is an undici `Client`, because a `Pool` could not limit connections across origins, or spread their handshakes over time.

import type { Socket } from 'node:net';
import { createSecureContext, getCACertificates } from 'node:tls';
import { buildConnector, Client, type Dispatcher } from 'undici';
import '../features/interim.ts';
import { findProxy } from '../features/proxy.ts';
import type { Settings } from '../settings.ts';

/** A TLS handshake takes as much CPU time as 20 requests. A thousand at once would block the thread, and time out together. */
export const handshakesPerTick = 10;
const tickMs = 20;

export class Connection {
  readonly origin: string;
  readonly client: Dispatcher;
  isBroken = false;
  /** Set while a request has a deadline. */
  onDeadline: (() => void) | undefined;
  #socket: Socket | undefined;
  #timer: NodeJS.Timeout | undefined;
  #timerMs = 0;

  constructor(origin: string, connector: buildConnector.connector, proxy: Dispatcher | undefined) {
    this.origin = origin;
    // The socket is kept, because `client.destroy` does not close one that is still connecting.
    const connect: buildConnector.connector = (options, callback) => {
      this.#socket = connector(options, callback) as unknown as Socket;
    };
    this.client = proxy ?? new Client(origin, { connect, headersTimeout: 0, bodyTimeout: 0 });
  }

  /** To restart a timer is cheaper than to create one for each request. */
  setDeadline(afterMs: number, onDeadline: () => void): void {
    this.onDeadline = onDeadline;
    if (afterMs === this.#timerMs) return void this.#timer!.refresh();
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => this.onDeadline?.(), afterMs);
    this.#timerMs = afterMs;
  }

  close(): void {
    clearTimeout(this.#timer);
    // Later, because undici may be in the middle of parsing a response.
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
  /** By origin. The oldest is first. A list is empty while its connections are in use. */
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
    const idle = this.#idle.get(origin)?.pop();
    if (idle !== undefined) return idle;
    this.#tick ??= setTimeout(() => this.#allowHandshakes(), tickMs);
    if (this.#handshakes === handshakesPerTick) {
      this.#waiting.add(wake);
      return undefined;
    }
    if (this.#open >= this.#max) this.#discardOldest();
    this.#handshakes++;
    this.#open++;
    return new Connection(origin, this.#connector, this.#createProxy?.());
  }

  release(connection: Connection): void {
    if (connection.isBroken) this.#discard(connection);
    else if (!this.#idle.get(connection.origin)?.push(connection)) this.#idle.set(connection.origin, [connection]);
  }

  close(): void {
    clearTimeout(this.#tick);
    for (const connection of [...this.#idle.values()].flat()) connection.close();
  }

  #discardOldest(): void {
    for (const [origin, idle] of this.#idle) {
      if (idle.length > 0) return this.#discard(idle.pop()!);
      this.#idle.delete(origin);
    }
  }

  #discard(connection: Connection): void {
    if (this.#idle.get(connection.origin)?.length === 0) this.#idle.delete(connection.origin);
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
