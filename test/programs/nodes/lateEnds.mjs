// After its last message, the node a throws just before the run ends, or both nodes are stopped long before it.
import { channel } from 'node:diagnostics_channel';
import { once } from 'node:events';
import { isMainThread, parentPort, Worker, workerData } from 'node:worker_threads';

async function start(name) {
  const worker = new Worker(import.meta.filename, { workerData: name }).on('error', () => {});
  await once(worker, 'message');
  return worker;
}

if (isMainThread) {
  const [a, b] = [await start('a'), await start('b')];
  if (process.argv[2] === 'crash') a.once('exit', () => process.exit()).postMessage(0);
  else {
    await b.terminate();
    await a.terminate();
    setTimeout(() => {}, 300);
  }
} else {
  channel('trace-concurrency').publish({ node: workerData, state: { isUp: true } });
  parentPort.postMessage(0);
  await once(parentPort, 'message');
  throw new Error('crash');
}
