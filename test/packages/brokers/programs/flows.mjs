// What the programs share: 50 requests in flight with different payloads, then 50 with equal ones, and a process that handles their sends.
//
// A request prints `order N`, and its handler `got N`. Each line that sends ends in `// sends`.

import { fork } from 'node:child_process';
import { once } from 'node:events';
import { createServer, get } from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';

export const host = '127.0.0.1';
export const ports = JSON.parse(process.env.PORTS);
export const isWorker = process.argv[2] === 'worker';
const inFlight = 50;
/** Its first attempt fails. */
export const unlucky = 7;

/** Orders from 100 on have equal payloads. Their handlers learn the number from something that no link depends on. */
export const payloadOf = (order) => (order < 100 ? `lamp ${order}` : 'lamp');

/** The number is printed in a call of its own after a wait, so that only recorded facts lead to its activity. */
export async function work(order) {
  await sleep(order % 5);
  console.log(`got ${order}`);
}

/** The worker exits after the last call. For an outcome that a server confirms, the call must follow its answer. */
export function finished() {
  setImmediate(() => process.send('finished'));
}

/** `address`: for the sender. `drain`: waits for the answers that the library has no event for. */
export function ready(address = 0, drain = () => {}) {
  process.on('disconnect', () => Promise.resolve(drain()).then(() => process.exit())).send({ address });
}

/** Resolves with the address of the worker, and a promise for `count` finished handlers. */
export async function startWorker(count = 2 * inFlight) {
  const worker = fork(process.argv[1], ['worker']);
  worker.on('exit', (code) => process.exit(code));
  const [{ address }] = await once(worker, 'message');
  const all = Promise.withResolvers();
  let left = count;
  worker.on('message', () => --left === 0 && all.resolve());
  return { address, end: () => all.promise.then(() => worker.disconnect()) };
}

export async function takeOrders(send) {
  let arrived = 0;
  let all = Promise.withResolvers();
  const server = createServer(async (request, response) => {
    const order = Number(request.url.slice(1));
    const { promise, resolve } = all;
    if (++arrived % inFlight === 0) {
      all = Promise.withResolvers();
      resolve();
    }
    await promise;
    await sleep((order * 7) % 10);
    console.log(`order ${order}`);
    await send(order);
    response.end();
  });
  await once(server.listen(0, host), 'listening');
  const order = async (number) => (await once(get({ host, port: server.address().port, path: `/${number}` }), 'response'))[0].resume();
  for (const first of [0, 100]) await Promise.all(Array.from({ length: inFlight }, (_, at) => order(first + at)));
}
