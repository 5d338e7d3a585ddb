// Promises that every callback runs with the AsyncLocalStorage store of the code that started its operation.
import assert from 'node:assert/strict';
import { AsyncLocalStorage } from 'node:async_hooks';
import { Worker } from 'node:worker_threads';
import { check } from './parts/checks.mjs';
import { operations } from './parts/operations.mjs';

const storage = new AsyncLocalStorage();
const storeAfter = (start) => new Promise((resolve) => start(() => resolve(storage.getStore())));
const worker = (done) => new Worker('', { eval: true }).on('exit', done);

for (const [name, start] of Object.entries(operations)) {
  check(`${name} keeps its store, and gets none from others`, async () => {
    const stores = [storage.run(name, storeAfter, start), storeAfter(start)];
    assert.deepEqual(await Promise.all(stores), [name, undefined]);
    assert.equal(storage.getStore(), undefined);
  });
}

check('a worker keeps its store', async () => assert.equal(await storage.run('worker', storeAfter, worker), 'worker'));

check('a store lasts through a chain of operations', () =>
  storage.run('chain', async () => {
    const { stat, timer, gzip, immediate } = operations;
    assert.equal(await storeAfter((done) => stat(() => timer(() => gzip(() => immediate(done))))), 'chain');
    assert.equal(storage.getStore(), 'chain');
  }));
