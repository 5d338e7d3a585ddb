// Calls an object in a worker through Comlink.
import { isMainThread, parentPort, Worker } from 'node:worker_threads';
import { expose, finalizer, proxy, releaseProxy, wrap } from 'comlink/dist/esm/comlink.mjs';
import endpoint from 'comlink/dist/esm/node-adapter.mjs';

if (isMainThread) {
  const worker = new Worker(import.meta.filename);
  const remote = wrap(endpoint(worker));
  await remote.math.add(1, 'hunter');
  await remote.users.hunter;
  await remote.fail().catch(() => {});
  await remote.callBack(proxy(() => 'hunter'));
  await remote[releaseProxy]();
} else {
  const fail = () => Promise.reject(new Error('hunter'));
  // Comlink would send a message when a callback is collected.
  const callbacks = [];
  const callBack = (callback) => callbacks.push(callback) && callback();
  expose({ math: { add: (a, b) => a + b }, users: { hunter: 1 }, fail, callBack, [finalizer]: () => process.exit() }, endpoint(parentPort));
}
