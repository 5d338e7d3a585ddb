// A small web crawler with a bug. It fetches three pages from another process, and counts their words in a worker thread.

import { fork } from 'node:child_process';
import { once } from 'node:events';
import { Worker } from 'node:worker_threads';

const api = fork(new URL('api.ts', import.meta.url));
const reader = new Worker(new URL('reader.ts', import.meta.url));
const [{ port }] = await once(api, 'message');

const counts = new Map<string, (words: number) => void>();
reader.on('message', ({ path, words }) => counts.get(path)!(words));

async function countWords(path: string): Promise<number> {
  const response = await fetch(`http://127.0.0.1:${port}${path}`);
  reader.postMessage({ type: 'count', path, text: await response.text() });
  return new Promise((resolve) => counts.set(path, resolve));
}

let total = 0;

async function crawl(path: string): Promise<void> {
  // The bug: `total` is read before the await. To fix it, await the count first, and add it in a second statement.
  total += await countWords(path);
}

await Promise.all([crawl('/home'), crawl('/news'), crawl('/shop')]);
console.log(`Counted ${total} of 600 words`);

api.disconnect();
await reader.terminate();
