// Closing the connection marks the end of the body.
import { once } from 'node:events';
import { createServer, get } from 'node:http';
import type { AddressInfo } from 'node:net';

const server = createServer(({ socket }) => socket.end('HTTP/1.0 200 OK\r\n\r\nresult'));
await once(server.listen(0, '127.0.0.1'), 'listening');
const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
await (await fetch(url)).text();
await once(get(url, (response) => response.resume()), 'close');
server.close();
