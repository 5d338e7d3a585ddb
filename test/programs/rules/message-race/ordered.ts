// No finding: the second worker starts after the first has ended.
import { once } from 'node:events';
import { Worker } from 'node:worker_threads';

let leader = '';

function start(name: string) {
  const worker = new Worker(`require('node:worker_threads').parentPort.postMessage('${name}')`, { eval: true });
  worker.on('message', (claim: string) => {
    leader = claim;
  });
  return once(worker, 'exit');
}

await start('a');
await start('b');
console.log(leader);
