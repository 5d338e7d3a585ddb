// A job waits behind another one: for the only thread of libuv's pool, and for the only worker of a pool like Piscina.
import { AsyncResource } from 'node:async_hooks';
import { pbkdf2 } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { setTimeout } from 'node:timers/promises';
import { isMainThread, parentPort, Worker } from 'node:worker_threads';

if (isMainThread) {
  await setTimeout(50);
  await readFile(import.meta.filename); // alone
  pbkdf2('', '', 500_000, 64, 'sha512', () => {});
  await readFile(import.meta.filename); // behind a hash
  const worker = new Worker(import.meta.filename);
  const jobs = [];
  const submit = () => new Promise((resolve) => jobs.push(AsyncResource.bind(resolve, 'Job')) === 1 && worker.postMessage(0));
  worker.on('message', () => {
    jobs.shift()();
    if (jobs.length > 0) worker.postMessage(0);
  });
  const first = async () => await submit(); // first job
  const second = async () => await submit(); // second job
  await Promise.all([first(), second()]);
  await worker.terminate();
} else parentPort.on('message', () => parentPort.postMessage(0));
