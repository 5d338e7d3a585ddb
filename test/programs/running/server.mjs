// A server with one forgotten response among things that are meant to wait, and a client that waits for it.
import { EventEmitter, once } from 'node:events';
import { createServer, get } from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';

const [news, kept, jobs] = [new EventEmitter(), [], [1, 2]];
const take = async () => jobs.shift() ?? new Promise((resolve) => kept.push(resolve));
async function consume() {
  for (;;) await sleep(await take());
}
const keep = (req, res) => kept.push(res);
const forget = { get: (handler) => handler }.get((q, s) => s.setHeader('Allow', 'GET'));
async function route(request, answer) {
  if (request.url === '/event') await once(news, 'item');
  else if (request.url === '/promise') await new Promise((resolve) => kept.push(resolve));
  else if (request.url === '/timer') await sleep(600_000);
  else if (request.url === '/stream') answer.write('data: 1\n\n');
  else (request.url === '/kept' ? keep : forget)(request, answer);
}

void consume();
const server = createServer(route).listen(0, '127.0.0.1');
await once(server, 'listening');
for (const path of ['/event', '/promise', '/timer', '/stream', '/kept', '/forgotten']) {
  get({ host: '127.0.0.1', port: server.address().port, path }, (response) => response.resume());
  await once(server, 'request');
}
await once(server, 'close');
