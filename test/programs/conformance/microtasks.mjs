// Promises that ticks and then microtasks are drained after every callback, before any other callback runs.
import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { lookup } from 'node:dns';
import { promises, readFile, stat } from 'node:fs';
import { deflate } from 'node:zlib';
import { check, inOrder, range } from './parts/checks.mjs';
import { socketPair } from './parts/sockets.mjs';

const file = import.meta.filename;
let draining;

function callback(name) {
  const step = inOrder(name, ['callback', 'tick', 'nested tick', 'promise', 'microtask', 'nested promise', 'tick of promise']);
  return () => {
    assert.equal(draining, undefined, `${name} ran before the queues of ${draining} were empty`);
    draining = name;
    Promise.resolve().then(() => {
      step('promise');
      process.nextTick(() => {
        step('tick of promise');
        draining = undefined;
      });
      Promise.resolve('nested promise').then(step);
    });
    queueMicrotask(() => step('microtask'));
    process.nextTick(() => {
      step('tick');
      process.nextTick(step, 'nested tick');
    });
    step('callback');
  };
}

for (const index of range(3)) {
  setTimeout(callback(`timer ${index}`), 1);
  setImmediate(callback(`immediate ${index}`));
  stat(file, callback(`stat ${index}`));
  readFile(file, callback(`readFile ${index}`));
  randomBytes(8, callback(`randomBytes ${index}`));
  lookup('localhost', callback(`lookup ${index}`));
  const { port1, port2 } = new MessageChannel();
  port1.once('message', callback(`message ${index}`));
  port2.postMessage(index);
}

check('a socket', async () => {
  const [client, accepted] = await socketPair();
  accepted.once('data', callback('data'));
  client.on('close', callback('close'));
  client.resume().end('x');
});

check('no operation completes while microtasks run', async () => {
  let completed = 0;
  const count = () => completed++;
  promises.stat(file).then(count);
  deflate('text', count);
  setTimeout(count, 0);
  setImmediate(count);
  for (const _ of range(1000)) await null;
  assert.equal(completed, 0);
});
