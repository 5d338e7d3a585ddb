// The server closes a connection that is not in use.
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';

const server = createServer((_request, response) => response.end('result'));
await once(server.listen(0, '127.0.0.1'), 'listening');
const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
await (await fetch(url)).text();
server.closeAllConnections();
await new Promise((resolve) => setTimeout(resolve, 50));
server.close();
