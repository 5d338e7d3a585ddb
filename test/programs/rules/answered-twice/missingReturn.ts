// Both answers go through a helper, and the error of the second one is caught.
import { once } from 'node:events';
import { createServer, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';

function send(response: ServerResponse, status: number): void {
  response.writeHead(status);
  response.end();
}

const server = createServer((request, response) => {
  try {
    if (request.headers.authorization === undefined) send(response, 401);
    send(response, 200); // finds: answered-twice: A request got two responses: first at missingReturn.ts:13, then at missingReturn.ts:14.
  } catch {}
});
await once(server.listen(0, '127.0.0.1'), 'listening');
const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
await fetch(url);
server.close();
