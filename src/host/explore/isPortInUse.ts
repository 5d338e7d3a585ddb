// Says whether a real program listens at an address, without connecting to it.

import { createSocket } from 'node:dgram';
import { statSync } from 'node:fs';
import { createServer, isIPv6 } from 'node:net';
import type { Address } from '../../model/schedule/lockstep.ts';

export async function isPortInUse({ host, port }: Address): Promise<boolean> {
  if (port === 0) return !host.startsWith('\0') && statSync(host, { throwIfNoEntry: false })?.isSocket() === true;
  return new Promise((resolve) => {
    const server = createServer();
    server.once('error', (error: NodeJS.ErrnoException) => resolve(error.code === 'EADDRINUSE'));
    server.listen(port, host, () => server.close(() => resolve(false)));
  });
}

export function isDatagramPortInUse({ host, port }: Address): Promise<boolean> {
  return new Promise((resolve) => {
    const socket = createSocket(isIPv6(host) ? 'udp6' : 'udp4');
    socket.once('error', (error: NodeJS.ErrnoException) => socket.close(() => resolve(error.code === 'EADDRINUSE')));
    socket.bind(port, host, () => socket.close(() => resolve(false)));
  });
}
