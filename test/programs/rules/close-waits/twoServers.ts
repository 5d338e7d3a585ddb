// The stream belongs to another server, and the closed one ends its own after a grace period.
import { once } from 'node:events';
import { createServer, get, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';

const responses: ServerResponse[] = [];
const [api, events] = [0, 1].map(() => createServer((_request, response) => responses.push(response) && response.write('data: 1\n\n')));
for (const server of [api, events]) {
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const [response] = await once(get(`http://127.0.0.1:${(server.address() as AddressInfo).port}/`, { agent: false }), 'response');
  response.resume();
}

api.close();
setTimeout(() => responses[0].end(), 50);
await once(api, 'close');
setTimeout(() => process.exit(), 1200);
