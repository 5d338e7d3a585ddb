// The crawler's worker thread, which counts the words of a page.

import { parentPort } from 'node:worker_threads';

parentPort!.on('message', function readPage({ path, text }: { path: string; text: string }) {
  // Simulates the duration of a real parser.
  const until = performance.now() + 15;
  while (performance.now() < until);
  parentPort!.postMessage({ type: 'counted', path, words: text.split(' ').length });
});
