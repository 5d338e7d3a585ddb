// Pairs of workers, each with its own shared memory of the same size, which is passed from thread to thread. All sleep at the same indexes.

import { MessageChannel, parentPort, Worker, workerData } from 'node:worker_threads';
import { sleepAt, wakeOne } from './edges.mjs';

const pairs = 2;
const rounds = 30;

/** Two workers wake each other in turn. `seat`: 0 or 1. */
function play(array, seat) {
  for (let round = 0; round < rounds; round++) {
    if (seat === 0) wakeOne(array, 1);
    sleepAt(array, seat);
    if (seat === 1) wakeOne(array, 0);
  }
}

if (workerData === null) {
  for (let pair = 0; pair < pairs; pair++) {
    const buffer = new SharedArrayBuffer(8);
    const { port1, port2 } = new MessageChannel();
    const first = new Worker(new URL(import.meta.url), { workerData: { port: port1 }, transferList: [port1] });
    new Worker(new URL(import.meta.url), { workerData: { port: port2 }, transferList: [port2] });
    first.postMessage({ table: { buffer } });
  }
} else if (workerData.port) {
  // The first worker of a pair receives the memory from the main thread, the second one from the first.
  const { port } = workerData;
  const begin = (array, seat) => {
    port.close();
    parentPort.close();
    play(array, seat);
  };
  parentPort.once('message', ({ table: { buffer } }) => {
    const array = new Int32Array(buffer);
    port.postMessage({ ready: [array] });
    setTimeout(() => begin(array, 0), 20);
  });
  port.once('message', ({ ready: [array] }) => begin(array, 1));
}
