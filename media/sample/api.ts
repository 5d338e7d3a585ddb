// The crawler's other process: an HTTP server whose three pages have 600 words together.

import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';

const pages: Record<string, { words: number; delayMs: number }> = {
  '/home': { words: 100, delayMs: 10 },
  '/news': { words: 200, delayMs: 80 },
  '/shop': { words: 300, delayMs: 45 },
};

const server = createServer(async function renderPage(request, response) {
  const { words, delayMs } = pages[request.url!]!;
  await sleep(delayMs);
  response.end(Array(words).fill('word').join(' '));
});

server.listen(0, '127.0.0.1', () => process.send!({ type: 'listening', port: (server.address() as AddressInfo).port }));
process.once('disconnect', () => server.close());
