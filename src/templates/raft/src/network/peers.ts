// The network between the servers: each of them has a TCP connection to each other one. What can't be sent at once is lost.

import { once } from 'node:events';
import { connect, createServer, type Socket } from 'node:net';
import { publishDropped, withName } from '../annotations.ts';
import type { ServerId } from '../core/messages.ts';
import type { PeerMessage } from '../requests.ts';
import { readMessages } from './lines.ts';

/** How much waits for a slow connection at most. New messages of the algorithm are worth more than old ones. */
const maxWaitingBytes = 8 * 1024 * 1024;
const reconnectMs = 100;
/** TCP needs minutes to notice that the other end has vanished. So the receiver shows that it is still there. */
const heartbeatMs = 500;
const maxSilenceMs = 2000;

/** The first message on a connection. A server that is not a member yet needs the address to reply. The type names it in the diagram. */
interface Hello {
  readonly type: 'connect';
  readonly kind?: undefined;
  readonly from: ServerId;
  readonly address: string;
}

export interface Peers {
  readonly send: (message: PeerMessage, address: string | undefined) => void;
  readonly close: () => void;
}

/** Listens at `address`, such as "127.0.0.1:7001". */
export async function connectPeers(id: ServerId, address: string, receive: (message: PeerMessage) => void): Promise<Peers> {
  const hello: Hello = { type: 'connect', from: id, address };
  const addresses = new Map<ServerId, string>();
  const connections = new Map<string, Connection>();
  const incoming = new Set<Socket>();

  const listener = createServer((socket) => {
    incoming.add(socket);
    const heartbeat = setInterval(() => socket.write('\n'), heartbeatMs);
    socket
      .on('error', () => {})
      .on('close', () => {
        clearInterval(heartbeat);
        incoming.delete(socket);
      });
    readMessages(socket, (received) => {
      const message = received as Hello | PeerMessage;
      if (message.kind === undefined) addresses.set(message.from, message.address);
      else receive(message);
    });
  }).listen(toSocketAddress(address));
  await once(listener, 'listening');

  return {
    send(message, memberAddress) {
      const to = memberAddress ?? addresses.get(message.to);
      if (to === undefined) return;
      if (!connections.has(to)) connections.set(to, new Connection(to, hello));
      connections.get(to)!.send(message);
    },
    close() {
      listener.close();
      for (const each of [...incoming, ...connections.values()]) each.destroy();
    },
  };
}

class Connection {
  readonly #address: string;
  readonly #hello: Hello;
  #socket: Socket | null = null;
  #heardMs = 0;
  readonly #waiting: PeerMessage[] = [];

  constructor(address: string, hello: Hello) {
    this.#address = address;
    this.#hello = hello;
  }

  /** All messages of one turn of the event loop leave together. */
  send(message: PeerMessage): void {
    if (this.#waiting.push(message) === 1) process.nextTick(() => this.#flush(this.#waiting.splice(0)));
  }

  destroy(): void {
    this.#socket?.destroy();
  }

  #flush(messages: readonly PeerMessage[]): void {
    this.#socket ??= this.#connect();
    if (performance.now() - this.#heardMs > maxSilenceMs) this.#socket.destroy();
    if (!this.#socket.writable || this.#socket.writableLength >= maxWaitingBytes) return publishDropped(messages);
    const lines = messages.map((message) => `${JSON.stringify(withName(message))}\n`).join('');
    // If the connection is refused, they never leave.
    this.#socket.write(lines, this.#socket.connecting ? (error) => error && publishDropped(messages) : undefined);
  }

  #connect(): Socket {
    const heard = (): void => {
      this.#heardMs = performance.now();
    };
    const reconnect = (): void => {
      this.#socket = null;
    };
    heard();
    const socket = connect({ ...toSocketAddress(this.#address), noDelay: true });
    socket.write(`${JSON.stringify(this.#hello)}\n`);
    return socket
      .on('data', heard)
      .on('error', () => {})
      .on('close', () => setTimeout(reconnect, reconnectMs).unref());
  }
}

export function toSocketAddress(address: string): { readonly host: string; readonly port: number } {
  const { hostname, port } = new URL(`tcp://${address}`);
  // An IPv6 address has brackets in a URL.
  return { host: hostname.replace(/^\[|\]$/g, ''), port: Number(port) };
}
