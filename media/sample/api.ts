// The crawler's other process: an HTTP server whose pages have 100 words each.

import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';

const delaysMs: Record<string, number> = { '/home': 20, '/news': 80, '/shop': 50 };

const server = createServer(async function renderPage(request, response) {
  await sleep(delaysMs[request.url!]);
  response.end(Array(100).fill('word').join(' '));
});

server.listen(0, '127.0.0.1', () => process.send!({ type: 'listening', port: (server.address() as AddressInfo).port }));
process.once('disconnect', () => server.close());
