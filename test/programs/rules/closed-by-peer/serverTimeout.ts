// The server gives up on a slow handler, and the client gets "socket hang up".
import { once } from 'node:events';
import { createServer, get } from 'node:http';
import type { AddressInfo } from 'node:net';

const server = createServer(() => {});
await once(server.listen(0, '127.0.0.1'), 'listening'); // finds: closed-by-peer: A timeout of the server closed a connection that was in use, so the client got ECONNRESET.
const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
server.timeout = 200;
await once(get(url), 'error');
server.close();
