// A server with one handler for each path. A handler returns its status.

import { once } from 'node:events';
import { createServer } from 'node:http';

export async function serve(routes) {
  const server = createServer(async (request, response) => {
    const status = await Promise.try(routes[request.url.slice(1)], request, response).catch(() => 500);
    if (!response.headersSent) response.writeHead(typeof status === 'number' ? status : 200).end();
  });
  await once(server.listen(0, '127.0.0.1').unref(), 'listening');
  return `http://127.0.0.1:${server.address().port}`;
}

export function post(url, options) {
  return fetch(url, { method: 'POST', ...options });
}
