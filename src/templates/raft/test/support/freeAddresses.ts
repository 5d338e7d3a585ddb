// Addresses on this machine at which no process listens.

import { randomInt } from 'node:crypto';
import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Server } from 'node:net';

/** Below the ports that systems assign by themselves, so that no other socket gets the port of a server while that is down. */
const ports = { min: 10_000, max: 32_000 };

export async function findFreeAddresses(count: number): Promise<readonly string[]> {
  const listeners = await Promise.all(Array.from({ length: count }, listenAtFreePort));
  const addresses = listeners.map((listener) => `127.0.0.1:${(listener.address() as AddressInfo).port}`);
  await Promise.all(listeners.map((listener) => once(listener.close(), 'close')));
  return addresses;
}

async function listenAtFreePort(): Promise<Server> {
  for (let attempt = 1; ; attempt++) {
    const listener = createServer().listen(randomInt(ports.min, ports.max), '127.0.0.1');
    try {
      await once(listener, 'listening');
      return listener;
    } catch (error) {
      if (attempt === 100) throw error;
    }
  }
}

/** The port of a client refuses connections. A free port could be given to the next connection, which then connects to itself. */
export async function reserveClosedAddress(): Promise<string> {
  const listener = createServer((socket) => socket.unref()).listen(0, '127.0.0.1');
  await once(listener.unref(), 'listening');
  const client = connect((listener.address() as AddressInfo).port, '127.0.0.1');
  await once(client, 'connect');
  return `127.0.0.1:${client.unref().localPort}`;
}
