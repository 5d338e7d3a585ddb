// No finding: outdated results are ignored, arrive in order, or are meant to win.
import { setImmediate as pause } from 'node:timers/promises';

const view = { request: 0, hits: '', title: '', lastAnswer: '' };
const search = (query: string) => (query.length < 3 ? pause(query) : query);

async function showHits(query: string) {
  const request = ++view.request;
  const hits = await search(query);
  if (request === view.request) view.hits = hits;
}

async function showTitle(query: string) {
  view.title = await pause(query);
}

async function remember(query: string) {
  view.lastAnswer = await search(query);
}

await Promise.all([showHits, showTitle, remember].flatMap((run) => [run('c'), run('cat')]));
