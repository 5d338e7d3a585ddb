// Workers that wait for each other in several ways. A comment names each line that has a finding.
import { once } from 'node:events';
import { isMainThread, MessageChannel, parentPort, Worker, workerData } from 'node:worker_threads';

const { cells = new Int32Array(new SharedArrayBuffer(64)), role, side, port } = workerData ?? {};

function lock(at) {
  while (Atomics.compareExchange(cells, at, 0, 1) !== 0) Atomics.wait(cells, at, 1);
}

async function lockAsync(at) {
  while (Atomics.exchange(cells, at, 1) !== 0) await Atomics.waitAsync(cells, at, 1).value;
}

async function meet(at, count) {
  Atomics.add(cells, at, 1);
  while (Atomics.load(cells, at) < count) await new Promise((resolve) => setTimeout(resolve, 20));
}

async function sleeping() {
  // This uses up the budget for stacks.
  for (let round = 0; round < side * 5000; round++) {
    lock(1);
    Atomics.store(cells, 1, 0);
  }
  lock(side);
  await meet(15, 7);
  lock(1 - side); // wait
}

async function onCells() {
  await lockAsync(2 + side);
  await meet(15, 7);
  await lockAsync(3 - side); // waitAsync
}

async function onWebLocks() {
  await navigator.locks.request(`${side}`, { mode: 'shared' }, async () => {
    await meet(15, 7);
    await navigator.locks.request(`${1 - side}`, () => {}); // web
  });
}

async function withSignal() {
  await navigator.locks.request(`own ${side}`, async () => {
    await navigator.locks.request(`own ${side}`, { signal: new AbortController().signal }, () => {});
  });
}

const call = () => new Promise(() => port.postMessage('call'));

async function serve() {
  if (side === 0) await call();
  else await navigator.locks.request('service', async () => await call()); // messages
}

if (isMainThread) {
  const start = (role, side, port) => new Worker(import.meta.filename, { workerData: { cells, role, side, port }, transferList: port && [port] });
  await once(start('exits'), 'exit');
  for (const [side, port] of Object.values(new MessageChannel()).entries()) {
    start('sleeps', side);
    start('awaits', side, port);
  }
  await meet(15, 7);
  setTimeout(() => console.log('stop me'), 2000);
  await lockAsync(4);
} else if (role === 'exits') {
  lock(4); // exited
} else if (role === 'sleeps') await sleeping();
else {
  parentPort.ref();
  port.on('message', serve);
  await Promise.all([onCells(), onWebLocks(), withSignal(), side === 0 && call()]);
}
