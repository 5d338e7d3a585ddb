// A server for a long run: awaits, timers, new connections, workers and child processes, and some slow and failing requests.
// Prints its port. `/heap` answers with the size of its heap after a garbage collection.
import { execFile } from 'node:child_process';
import { once } from 'node:events';
import http from 'node:http';
import { setImmediate as nextTurn, setTimeout as sleep } from 'node:timers/promises';
import { Worker } from 'node:worker_threads';

let requests = 0;

async function query(ordinal) {
  await nextTurn();
  if (ordinal % 5000 === 0) await sleep(300);
  if (ordinal % 20_000 === 0) await once(new Worker('', { eval: true }), 'exit');
  if (ordinal % 50_000 === 0) await once(execFile(process.execPath, ['-e', '']), 'exit');
  return { ordinal };
}

async function handle(request, response) {
  if (request.url === '/heap') {
    globalThis.gc();
    return response.end(String(process.memoryUsage().heapUsed));
  }
  const ordinal = ++requests;
  if (ordinal % 100 === 0) response.setHeader('connection', 'close');
  if (ordinal % 1000 === 0) response.statusCode = 500;
  response.end(JSON.stringify(await query(ordinal)));
}

const server = http.createServer(handle).listen(0, '127.0.0.1', () => console.log(server.address().port));
