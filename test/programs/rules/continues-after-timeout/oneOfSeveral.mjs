// One of several calls is aborted. The others have signals of their own, and go on.
import { once } from 'node:events';
import { createServer } from 'node:http';

const server = createServer((_request, response) => setTimeout(() => response.end(), 400));
await once(server.listen(0, '127.0.0.1'), 'listening');
const url = `http://127.0.0.1:${server.address().port}`;
await fetch(url);

async function sendAll() {
  const controllers = [0, 1, 2].map(() => new AbortController());
  setTimeout(() => controllers[0].abort(), 50);
  await Promise.allSettled(controllers.map((controller) => fetch(url, { method: 'POST', signal: controller.signal })));
}
await sendAll();
server.close();
server.closeAllConnections();
