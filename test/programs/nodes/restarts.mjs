// A worker of a cluster and a named thread come back. Jobs and the threads of a pool are only followed by others.
import cluster from 'node:cluster';
import { once } from 'node:events';
import { createServer } from 'node:net';
import { isMainThread, parentPort, Worker, workerData } from 'node:worker_threads';

async function startWorker(name, stays) {
  const worker = new Worker(import.meta.filename, { name, workerData: stays });
  await once(worker, stays ? 'message' : 'exit');
  return worker;
}

async function startServer() {
  const worker = cluster.fork();
  await once(worker, 'listening');
  return worker;
}

async function stop(worker) {
  worker.send('stop');
  await once(worker, 'exit');
}

if (!isMainThread) {
  if (workerData) parentPort.on('message', () => {}).postMessage(0);
} else if (cluster.isWorker) {
  createServer().listen(0, '127.0.0.1');
  process.on('message', () => process.exit(1));
} else {
  await startWorker('job', false);
  await startWorker('job', false);
  const pool = [await startWorker('pool', true), await startWorker('pool', true)];
  await pool[0].terminate();
  await (await startWorker('pool', true)).terminate();
  await pool[1].terminate();
  await (await startWorker('actor', true)).terminate();
  await (await startWorker('actor', true)).terminate();
  const servers = [await startServer(), await startServer()];
  await stop(servers[0]);
  await stop(await startServer());
  await stop(servers[1]);
}
