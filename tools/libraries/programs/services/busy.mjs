// Answers of Redis on a thread that is busy with something else.

import { pbkdf2 } from 'node:crypto';
import { statSync } from 'node:fs';
import { stat } from 'node:fs/promises';
import { promisify } from 'node:util';
import { MessageChannel } from 'node:worker_threads';
import { ioredis, runCases, times, unique } from './setup.mjs';

const jobs = unique('jobs');

function compute(ms) {
  for (const endMs = performance.now() + ms; performance.now() < endMs; ) statSync('.');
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

await runCases({
  ...Object.fromEntries(Object.entries(withoutPolls).map(([name, work]) => [name, () => readWhileBusy(work)])),
  ...Object.fromEntries(Object.entries(withPolls).map(([name, step]) => [name, () => blockWhileBusy(step)])),
  async besideHashing() {
    const client = await ioredis();
    await client.ping();
    await Promise.all([client.get('price'), promisify(pbkdf2)('secret', 'salt', 1e6, 64, 'sha512')]);
    client.disconnect();
  },
});
