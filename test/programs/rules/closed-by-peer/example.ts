// A server closes its connections while a request is in progress.
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';

const server = createServer(() => {
  server.closeAllConnections(); // finds: closed-by-peer: The server closed a connection that was in use, so the client got …
});
await once(server.listen(0, '127.0.0.1'), 'listening');
const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
await fetch(url).catch((error) => console.log(error.cause));
server.close();
