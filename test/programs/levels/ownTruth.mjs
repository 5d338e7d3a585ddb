// A server that knows for which request each of its calls works. At its end, it prints that for each call of an async function, in their order.
// The number in the trace id of a request also chooses what it does.

import { AsyncResource } from 'node:async_hooks';
import { createServer } from 'node:http';
import { connect } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';

/** 0 for a call that works for no request. */
const truth = [];

const waiting = [];
let free = 4;
async function withPermit(id, job) {
  truth.push(id);
  if (free === 0) await new Promise((resolve) => waiting.push(resolve));
  else free--;
  try {
    return await job(id);
  } finally {
    if (waiting.length > 0) waiting.shift()();
    else free++;
  }
}

async function load(id) {
  truth.push(id);
  await sleep(1 + (id % 3));
}

async function flaky(id, attempt) {
  truth.push(id);
  await load(id);
  if (attempt < id % 3) throw new Error('again');
}

async function retry(id) {
  truth.push(id);
  for (let attempt = 0; ; attempt++) {
    try {
      return await flaky(id, attempt);
    } catch {
      await sleep(attempt);
    }
  }
}

/** One connection with callbacks for all requests. The first one opens it, and stays open until the end. */
let socket;
const callbacks = [];
function ping(callback) {
  socket ??= connect(Number(process.env.REDIS_PORT), '127.0.0.1').on('data', (bytes) => {
    for (const _ of String(bytes).matchAll(/\n/g)) callbacks.shift()();
  });
  callbacks.push(callback);
  socket.write('*1\r\n$4\r\nPING\r\n');
}

/** The same with a port, as for a worker. */
let channel;
const echoes = [];
function echo(callback) {
  if (channel === undefined) {
    channel = new MessageChannel();
    channel.port2.on('message', () => process.nextTick(echoes.shift()));
  }
  echoes.push(callback);
  channel.port1.postMessage(0);
}

/** The second request starts these, and they outlive it. */
let interval;
let isStopped = false;
async function flushAlways() {
  truth.push(2);
  while (!isStopped) {
    await sleep(20);
    await load(0);
  }
}

async function bound(id) {
  truth.push(id);
  await load(id);
}

const handlers = [
  async (id) => {
    truth.push(id);
    await Promise.all([withPermit(id, load), withPermit(id, retry)]);
  },
  async (id) => {
    truth.push(id);
    load(id);
    await retry(id);
  },
  (id) => load(id).then(() => withPermit(id, load)),
  (id) => new Promise((resolve) => setTimeout(() => resolve(retry(id)), 1)),
  (id) => new Promise((resolve) => ping(() => (id % 3 === 0 ? resolve(load(id)) : setImmediate(() => resolve(load(id)))))),
  (id, request) => new Promise((resolve) => request.resume().on('end', () => resolve(retry(id)))),
  (id) => new Promise((resolve) => echo(() => resolve(retry(id)))),
  // As the body parsers of Express and Fastify do.
  (id, request) => new Promise((resolve) => request.resume().on('end', AsyncResource.bind(() => resolve(bound(id))))),
];

let first;
const server = createServer((request, response) => {
  const id = Number(request.headers.traceparent.slice(3, 35));
  if (id === 1) {
    first = response;
    echo(() => {});
    return ping(() => response.flushHeaders());
  }
  if (id === 2) {
    response.end();
    interval = setInterval(load, 15, 0);
    return flushAlways();
  }
  if (request.url !== '/stop') return handlers[id % handlers.length](id, request).then(() => response.end());
  isStopped = true;
  clearInterval(interval);
  for (const each of [first, response, socket]) each.end();
  channel.port1.close();
  server.close();
});
server.listen(0, '127.0.0.1', () => console.log(server.address().port));
process.on('exit', () => console.log(JSON.stringify(truth)));
