import { once } from 'node:events';
import { createServer, get } from 'node:http';
import type { AddressInfo } from 'node:net';

const server = createServer((_request, response) => {
  response.write('data: 12.50\n\n'); // finds: close-waits: server.close() waits for the response to GET /prices, which was begun here and has not ended.
});
await once(server.listen(0, '127.0.0.1'), 'listening');
await once(get(`http://127.0.0.1:${(server.address() as AddressInfo).port}/prices`), 'response');

server.close(() => console.log('closed'));
console.log('stop me');
