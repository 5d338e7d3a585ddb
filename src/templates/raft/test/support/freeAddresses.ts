// Addresses on this machine at which no process listens.

import { once } from 'node:events';
import { type AddressInfo, connect, createServer } from 'node:net';

export async function findFreeAddresses(count: number): Promise<readonly string[]> {
  const listeners = Array.from({ length: count }, () => createServer().listen(0, '127.0.0.1'));
  await Promise.all(listeners.map((listener) => once(listener, 'listening')));
  const addresses = listeners.map((listener) => `127.0.0.1:${(listener.address() as AddressInfo).port}`);
  await Promise.all(listeners.map((listener) => once(listener.close(), 'close')));
  return addresses;
}

/** The port of a client refuses connections. A free port could be given to the next connection, which then connects to itself. */
export async function reserveClosedAddress(): Promise<string> {
  const listener = createServer((socket) => socket.unref()).listen(0, '127.0.0.1');
  await once(listener.unref(), 'listening');
  const client = connect((listener.address() as AddressInfo).port, '127.0.0.1');
  await once(client, 'connect');
  return `127.0.0.1:${client.unref().localPort}`;
}
