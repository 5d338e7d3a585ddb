// Two workers claim to be the leader.
import { once } from 'node:events';
import { Worker } from 'node:worker_threads';

let leader = '';

function start(name: string) {
  const worker = new Worker(`require('node:worker_threads').parentPort.postMessage('${name}')`, { eval: true });
  worker.on('message', (claim: string) => {
    leader = claim; // finds: message-race: The value of leader depends on which of two concurrent messages arrives last.
  });
  return once(worker, 'exit');
}

await Promise.all([start('a'), start('b')]);
console.log(leader);
