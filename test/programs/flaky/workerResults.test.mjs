// The results of two workers are collected in the order of their arrival.
import assert from 'node:assert';
import { once } from 'node:events';
import { Worker } from 'node:worker_threads';
import { latencyMs, test } from './support/harness.mjs';

test('keeps the order of the jobs', async () => {
  const workers = [0, 1].map(() => new Worker(new URL('./support/square.mjs', import.meta.url)));
  await Promise.all(workers.map((worker) => once(worker, 'message')));
  const results = [];
  async function compute(worker, job) {
    worker.postMessage(job);
    const [result] = await once(worker, 'message'); // cause
    results.push(result);
  }
  await Promise.all([compute(workers[0], { value: 2, ms: latencyMs }), compute(workers[1], { value: 3, ms: 300 })]);
  await Promise.all(workers.map((worker) => worker.terminate()));
  assert.deepEqual(results, [4, 9]);
});
