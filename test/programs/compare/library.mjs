// A server whose routes take the times that its environment says. It starts a client, and ends with it.
import { fork } from 'node:child_process';
import { createServer } from 'node:http';
import { DatabaseSync } from 'node:sqlite';
import { setTimeout as sleep } from 'node:timers/promises';

const { LOOKUP_MS = 60, LAYOUT_MS = 1, SHELVES = 3, AUTHORS = 1, WARM_MS = 1, IS_PARALLEL, WARMS_IN_TURN, IS_BROKEN } = process.env;
const db = new DatabaseSync(':memory:');
db.exec('CREATE TABLE authors (id INTEGER)');

async function lookUp() {
  await sleep(Number(LOOKUP_MS));
}

async function layOut() {
  for (const end = performance.now() + Number(LAYOUT_MS); performance.now() < end; );
}

async function warmShelf() {
  await sleep(Number(WARM_MS));
}

async function each(isParallel, work) {
  if (isParallel) await Promise.all(Array.from({ length: Number(SHELVES) }, work));
  else for (let shelf = 0; shelf < SHELVES; shelf++) await work();
}

async function handle({ url }, response) {
  if (url === '/books' && IS_BROKEN) return response.writeHead(500).end();
  if (url === '/books') {
    await each(IS_PARALLEL, lookUp);
    await layOut();
  } else {
    for (let id = 0; id < AUTHORS; id++) db.prepare('SELECT id FROM authors WHERE id = ?').get(id);
    await sleep(150);
  }
  response.end();
}

console.log(new Date().toISOString(), 'starting as', process.pid);
await each(!WARMS_IN_TURN, warmShelf);
const server = createServer(handle).listen(0, '127.0.0.1', () => {
  const { port } = server.address();
  console.log(`listening on port ${port}`);
  fork('client.mjs', [port, '/books', '/authors'], { env: {}, execArgv: [] }).on('exit', () => server.close());
});
