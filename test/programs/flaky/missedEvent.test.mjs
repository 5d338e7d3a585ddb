// An event is emitted before its listener is added.
import assert from 'node:assert';
import { EventEmitter } from 'node:events';
import { latencyMs, sleep, test } from './support/harness.mjs';

test('sees the ready event', async () => {
  const client = new EventEmitter();
  let isReady = false;
  setTimeout(() => client.emit('ready'), 200); // cause
  await sleep(latencyMs); // cause
  client.on('ready', () => (isReady = true));
  await sleep(250);
  assert.ok(isReady);
});
