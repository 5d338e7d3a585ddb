// Prints the random answers of a child process and a worker in the order in which they arrive, with the time.
import { fork } from 'node:child_process';
import { once } from 'node:events';
import { readFile } from 'node:fs/promises';
import { setTimeout as sleep } from 'node:timers/promises';
import { isMainThread, parentPort, Worker } from 'node:worker_threads';

if (process.send) process.on('message', () => readFile(import.meta.filename).then(() => process.send(Math.random())));
else if (!isMainThread) parentPort.on('message', () => readFile(import.meta.filename).then(() => parentPort.postMessage(Math.random())));
else {
  const [child, worker] = [fork(import.meta.filename), new Worker(import.meta.filename)];
  for (let round = 0; round < 5; round++) {
    child.send('go');
    worker.postMessage('go');
    const answers = [once(child, 'message'), once(worker, 'message'), sleep(2, ['timer'])];
    await Promise.all(answers.map(async (answer) => console.log(Date.now(), ...(await answer).slice(0, 1))));
  }
  child.disconnect();
  await worker.terminate();
}
