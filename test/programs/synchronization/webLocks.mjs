// Three threads use Web Locks in a fixed order. They take turns by polling shared memory, which gives the trace no edges.
import { isMainThread, Worker, workerData } from 'node:worker_threads';

const { locks } = navigator;
const turn = workerData?.turn ?? new Int32Array(new SharedArrayBuffer(4));
const pass = () => Atomics.add(turn, 0, 1);
const mark = (name) => performance.mark(name);
const keepAlive = setInterval(() => {}, 1e6);

async function until(count) {
  while (Atomics.load(turn, 0) < count) await new Promise((resolve) => setTimeout(resolve, 5));
}

async function section(name, endsAt) {
  pass();
  await until(endsAt);
  mark(name);
}

if (isMainThread) {
  for (const id of [1, 2]) new Worker(import.meta.filename, { workerData: { id, turn } });
  await until(2);
  console.log(await locks.request('secret name', { ifAvailable: true }, (lock) => mark('missed') && lock));
  const controller = new AbortController();
  const aborted = locks.request('secret name', { signal: controller.signal }, () => {});
  controller.abort();
  await aborted.catch(({ name }) => console.log(name));
  setImmediate(pass);
  await locks.request('secret name', async () => mark('write')); // waits
  await until(5);
  await locks.request('free', () => mark('second'));
  await locks.request('stolen', () => mark('later'));
  await locks.request('free', () => JSON.parse('')).catch(({ name }) => console.log(name));
  pass();
} else {
  await locks.request('secret name', { mode: 'shared' }, () => section(`read ${workerData.id}`, 3));
  if (workerData.id === 1) await locks.request('free', () => mark('first')).then(pass);
  else {
    // Node.js crashes if a thread steals from another one.
    locks.request('stolen', () => until(6).then(() => mark('robbed'))).catch(() => {});
    await locks.request('stolen', { steal: true }, () => mark('thief')).then(pass);
  }
}
clearInterval(keepAlive);
