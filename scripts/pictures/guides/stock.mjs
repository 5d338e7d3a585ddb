// The server of the guide "How do I trace several machines?". It prints its port, and ends after the request `POST /close`.

import { createServer } from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';

const server = createServer(async (request, response) => {
  await sleep(20);
  response.end(`${request.url} is done`);
  if (request.url === '/close') server.close();
});
server.listen(0, '127.0.0.1', () => console.log(server.address().port));
