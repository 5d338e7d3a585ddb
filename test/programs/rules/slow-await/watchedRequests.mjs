// --level watch
// Slow requests overlap. /shared, /soon and /callback wait in no async function of their own.

import { once } from 'node:events';
import { Agent, createServer, get } from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';

async function loadPrice() {
  await sleep(900); // finds: slow-await: GET /returned …
}
async function loadStock() {
  await sleep(5);
  await sleep(700); // finds: slow-await: GET /nested …
}
async function authorize() {
  await sleep(500); // finds: slow-await: GET /hook …
}
async function fillCache() {
  await sleep(1100); // finds: slow-await: GET /filling …
}
async function loadOrders() {
  await sleep(600); // finds: slow-await: GET /wrapped …
}
async function withRetry(work) {
  return await work();
}

let cache;
const routes = {
  '/returned': (response) => (async () => loadPrice())().then(() => response.end()),
  '/nested': async (response) => {
    await loadStock();
    response.end();
  },
  '/wrapped': async (response) => {
    await withRetry(loadOrders);
    response.end();
  },
  '/hook': (response) =>
    authorize().then(async () => {
      await sleep(5);
      response.end();
    }),
  '/filling': (response) => {
    cache = fillCache();
    cache.then(() => response.end());
  },
  '/shared': (response) => cache.then(() => response.end()),
  '/soon': (response) => setTimeout(() => response.end(), 50),
  '/callback': (response) => setTimeout(() => response.end(), 1300),
};

let arrived;
const server = createServer((request, response) => {
  routes[request.url](response);
  arrived();
}).listen(0, '127.0.0.1');
await once(server, 'listening');
const agent = new Agent();
const paths = Object.keys(routes);
let open = paths.length;
function sendNext() {
  const path = paths.shift();
  if (path === undefined) return;
  get({ host: '127.0.0.1', port: server.address().port, path, agent }, (response) => {
    response.resume();
    if (--open === 0) server.close();
  });
}
arrived = () => setTimeout(sendNext, 20);
sendNext();
