// A test waits for an event that was already emitted.
import assert from 'node:assert';
import { EventEmitter, once } from 'node:events';
import { latencyMs, sleep, test } from './support/harness.mjs';

const queue = new EventEmitter();
async function drain() {
  await sleep(200); // cause
  queue.emit('drained');
}
test('drains the queue', { timeout: 1500 }, async () => {
  drain();
  await sleep(latencyMs); // cause
  assert.ok(await once(queue, 'drained'));
});
