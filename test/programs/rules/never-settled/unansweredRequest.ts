// One handler forgets to end its response. The other one keeps it on purpose, for long polling.
import { createServer, get, type IncomingMessage, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';

const subscribers: ServerResponse[] = [];
const poll = (_request: IncomingMessage, response: ServerResponse) => subscribers.push(response);
const deny = (_request: IncomingMessage, response: ServerResponse) => response.setHeader('Allow', 'POST'); // finds: never-settled: A request got no response for …

let requests = 0;
const server = createServer((request, response) => {
  (request.url === '/poll' ? poll : deny)(request, response);
  if (++requests === 2) console.log('stop me');
}).listen(0, '127.0.0.1', () => {
  for (const path of ['/poll', '/orders']) get({ host: '127.0.0.1', port: (server.address() as AddressInfo).port, path });
});
