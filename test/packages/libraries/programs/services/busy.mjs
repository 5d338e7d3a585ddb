// Answers of Redis on a thread that is busy with something else.

import { execFile } from 'node:child_process';
import { pbkdf2 } from 'node:crypto';
import { once } from 'node:events';
import { statSync } from 'node:fs';
import { stat } from 'node:fs/promises';
import { createServer as createHttpServer, get } from 'node:http';
import { createServer } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';
import { MessageChannel } from 'node:worker_threads';
import { ioredis, runCases, times, unique } from './setup.mjs';

const jobs = unique('jobs');

function compute(ms) {
  for (const endMs = performance.now() + ms; performance.now() < endMs;) statSync('.');
}

/** Resolves right before the work, without a poll in between. */
function rightBefore(work) {
  return new Promise((resolve) => {
    setImmediate(resolve);
    setImmediate(work);
  });
}

/** Each keeps the thread from polling for 800 ms, from when its promise resolves. */
const withoutPolls = {
  loop: () => rightBefore(() => compute(800)),
  ticks: () =>
    rightBefore(async () => {
      for (let step = 0; step < 200; step++) await new Promise((resolve) => process.nextTick(resolve)).then(() => compute(4));
    }),
  timers: () => new Promise((resolve) => times(200, () => setTimeout(() => resolve(compute(4))))),
  messages() {
    const { port1, port2 } = new MessageChannel();
    for (let job = 0; job < 200; job++) port2.postMessage(job);
    return new Promise((resolve) => port1.on('message', (job) => resolve(job === 199 ? port1.close() : compute(4))));
  },
  sleep: () => rightBefore(() => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 800)),
};

/** Each keeps the thread busy between its polls, without a pause of 50 ms. */
const withPolls = {
  immediates: () => new Promise((resolve) => setImmediate(() => resolve(compute(2)))),
  files: () => stat('.').then(() => compute(2)),
  intervals: () => new Promise((resolve) => setTimeout(() => resolve(compute(5)), 10)),
};

async function readWhileBusy(work) {
  const client = await ioredis();
  await client.ping();
  await work();
  await Promise.all([client.blpop(jobs, 0.02), client.get('price')]);
  client.disconnect();
}

async function blockWhileBusy(step) {
  const client = await ioredis();
  await client.ping();
  let isDone = false;
  const consume = async () => await client.blpop(jobs, 1.5);
  const read = async () => await client.get('price');
  const both = Promise.all([consume(), read()]).then(() => {
    isDone = true;
  });
  while (!isDone) await step();
  await both;
  client.disconnect();
}

/** Works in plain callbacks, which have no records at level `watch`. Returns the function that ends it. */
function workInBackground(stepMs) {
  let next;
  const step = () => {
    compute(stepMs);
    next = setImmediate(step);
  };
  next = setImmediate(step);
  return () => clearImmediate(next);
}

async function popBesideCallbacks() {
  const client = await ioredis();
  await client.ping();
  const stop = workInBackground(2);
  const pop = () => {
    const popped = client.blpop(jobs, 1.5);
    compute(10);
    return popped;
  };
  await pop();
  stop();
  client.disconnect();
}

/** Handles one request with `handle`. */
async function inRequest(handle) {
  const server = createHttpServer((_, response) => handle(response));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const [response] = await once(get({ host: '127.0.0.1', port: server.address().port, agent: false }), 'response');
  response.resume();
  server.close();
}

async function requestBeside(stepMs, seconds, stallMs = 0) {
  const client = await ioredis();
  await client.ping();
  const take = async (limit) => await client.blpop(jobs, limit);
  // A quick use makes `take` a helper, so the finding is at its caller.
  await take(0.01);
  compute(stallMs);
  await sleep(stallMs / 5);
  const pop = async (response) => {
    const stop = workInBackground(stepMs);
    await take(seconds);
    stop();
    response.end();
  };
  await inRequest(pop);
  client.disconnect();
}

/** A mock that needs some turns of the event loop for `BLPOP`, which take long only because of the client's work. */
async function ownServer() {
  const server = createServer((socket) => {
    const names = [];
    const answer = (turns) => {
      if (names[0] === 'blpop' && turns < 30) return void setImmediate(answer, turns + 1);
      socket.write(names.shift() === 'blpop' ? '*-1\r\n' : '+OK\r\n');
      if (names.length > 0) answer(0);
    };
    socket.setNoDelay().on('data', (bytes) => {
      for (const [, name] of String(bytes).matchAll(/\*\d+\r\n\$\d+\r\n(\w+)/g)) if (names.push(name.toLowerCase()) === 1) answer(0);
    });
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const client = await ioredis({ port: server.address().port, enableReadyCheck: false, protocol: 2 });
  await client.ping();
  const consume = async () => await client.blpop(jobs, 1);
  const read = async () => await client.get('price');
  await inRequest(async function serve(response) {
    // A quick use makes `read` a helper, so a finding would be at its caller.
    await read();
    const stop = workInBackground(25);
    const consumed = consume();
    await read();
    await consumed;
    stop();
    response.end();
  });
  client.disconnect();
  server.close();
}

await runCases({
  popBesideCallbacks,
  ownServer,
  requestBesideCallbacks: () => requestBeside(2, 1),
  requestBesideStalls: () => requestBeside(140, 1.4),
  // The stall starts a closer look, in which the socket is unknown.
  requestAfterStall: () => requestBeside(140, 1.4, 300),
  async beforeTimer() {
    const client = await ioredis();
    await client.ping();
    const popped = client.blpop(jobs, 0.15);
    await Promise.all([popped, popped.then(() => sleep(20))]);
    // A call that ends a little after the answer to a command that nobody awaits.
    const fetch = () => client.blpop(jobs, 0.15).then(() => sleep(20));
    await fetch();
    await new Promise((resolve) => fetch().then(resolve));
    client.disconnect();
  },
  async returnedLate() {
    const client = await ioredis();
    await client.ping();
    async function pop(ms = 120, seconds = 0.15) {
      await sleep(ms);
      return client.blpop(jobs, seconds);
    }
    const handler = pop;
    await handler();
    // The command is the smaller part of this wait.
    await handler(500, 0.06);
    client.disconnect();
  },
  async blockAcrossStall() {
    const client = await ioredis();
    await client.ping();
    const consume = async () => await client.blpop(jobs, 1);
    const read = async () => await client.get('price');
    setTimeout(compute, 100, 300);
    await Promise.all([consume(), read()]);
    client.disconnect();
  },
  async pipelined() {
    const client = await ioredis();
    await client.ping();
    await client.pipeline().set(unique('price'), 1).blpop(jobs, 0.5).get(unique('price')).exec();
    client.disconnect();
  },
  async besideChild() {
    const client = await ioredis();
    await client.ping();
    await Promise.all([client.blpop(jobs, 0.6), promisify(execFile)('sleep', ['1.1'])]);
    client.disconnect();
  },
  ...Object.fromEntries(Object.entries(withoutPolls).map(([name, work]) => [name, () => readWhileBusy(work)])),
  ...Object.fromEntries(Object.entries(withPolls).map(([name, step]) => [name, () => blockWhileBusy(step)])),
  async besideHashing() {
    const client = await ioredis();
    await client.ping();
    await Promise.all([client.get('price'), promisify(pbkdf2)('secret', 'salt', 1e6, 64, 'sha512')]);
    client.disconnect();
  },
});
