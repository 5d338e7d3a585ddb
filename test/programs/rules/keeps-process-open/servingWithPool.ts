// A server with a connection of its own and a periodic job is meant to run until it is stopped.
import { once } from 'node:events';
import { type AddressInfo, connect, createServer } from 'node:net';
import { PassThrough } from 'node:stream';

const server = createServer((socket) => socket.resume()).listen(0, '127.0.0.1');
await once(server, 'listening');
const pooled = connect((server.address() as AddressInfo).port, '127.0.0.1');
await once(pooled, 'connect');
const encoder = new PassThrough();
encoder.pipe(pooled);
encoder.write('ping');
setInterval(() => {}, 60_000);
setTimeout(() => console.log('stop me'), 50);
