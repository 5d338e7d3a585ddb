// Connected pairs of TCP sockets.
import { once } from 'node:events';
import { connect, createServer } from 'node:net';
import { listen } from './checks.mjs';

/** Returns the connecting and the accepted socket. `options` apply to both. */
export async function socketPair(options = {}) {
  const server = createServer(options);
  const client = connect({ ...options, host: '127.0.0.1', port: await listen(server) });
  const [[accepted]] = await Promise.all([once(server, 'connection'), once(client, 'connect')]);
  server.close();
  return [client, accepted];
}
