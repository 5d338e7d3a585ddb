// Uses 10,000 objects of one kind without a fault. The soak test `crowds` runs this before the example of each rule.

import { AsyncLocalStorage } from 'node:async_hooks';
import { channel } from 'node:diagnostics_channel';
import { EventEmitter, once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { stat } from 'node:fs/promises';
import { createServer, get } from 'node:http';
import { createInterface } from 'node:readline';
import { PassThrough } from 'node:stream';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { MessageChannel } from 'node:worker_threads';
import { Mutex } from './locks/locks.ts';
import { connectToDatabase, connectToRedis } from './locks/services.ts';

async function repeat(action) {
  for (let count = 0; count < 10_000; count++) {
    await action(count);
    if (count % 50 === 0) await nextTurn();
  }
}

export const calls = () => repeat(async () => await Promise.race([Promise.resolve()]));
export const timers = () => repeat(() => clearTimeout(setTimeout(() => {}, 2000)));
export const streams = () => repeat(() => new PassThrough().end('row').resume());
export const readers = () => repeat(() => createInterface({ input: new PassThrough().end() }).close());
export const emitters = () => repeat(() => new EventEmitter().on('job', () => {}).emit('job'));
export const files = () => repeat((count) => writeFileSync(`crowd${count % 10}.json`, '{}'));
export const poolJobs = () => repeat(() => stat('.'));
export const states = () => repeat((term) => channel('trace-concurrency').publish({ node: 'c', state: { role: 'follower', term } }));

export const listeners = () =>
  repeat(() => {
    const controller = new AbortController();
    for (const id of [1, 2, 3]) controller.signal.addEventListener('abort', () => id, { once: true });
    controller.abort();
  });

export const locks = () =>
  repeat(async () => {
    const lock = new Mutex();
    await lock.acquire();
    lock.release();
  });

const account = { balance: 0 };
let busy = false;

export const updates = () =>
  repeat(async () => {
    if (busy) return;
    busy = true;
    const { balance } = account;
    await null;
    account.balance = balance + 1;
    busy = false;
  });

export function contexts() {
  const user = new AsyncLocalStorage();
  return repeat((id) => user.run(id, () => queueMicrotask(() => user.getStore())));
}

export async function messages() {
  const { port1, port2 } = new MessageChannel();
  await repeat((id) => port1.postMessage(id) ?? once(port2, 'message'));
  port1.close();
}

export async function requests() {
  const server = createServer((_request, response) => {
    response.write('o');
    response.end('k');
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const url = `http://127.0.0.1:${server.address().port}`;
  await repeat(() => new Promise((resolve) => get(url, (response) => response.on('end', resolve).resume())));
  await once(server.close(), 'close');
}

export async function transactions() {
  const client = await connectToDatabase();
  await repeat(async () => {
    await client.query('BEGIN');
    await client.query('COMMIT');
  });
}

export async function commands() {
  const redis = await connectToRedis();
  await repeat(() => redis.rpush('done', 'job'));
}

export async function tests() {
  const { test } = await import('node:test');
  await repeat((id) => test(`case ${id}`, () => {}));
}
