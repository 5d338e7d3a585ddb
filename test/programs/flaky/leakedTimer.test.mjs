// A timer of one test changes the state of the next test.
import assert from 'node:assert';
import { latencyMs, sleep, test } from './support/harness.mjs';

let session = null;
test('logs out', async () => {
  setTimeout(() => (session = null), latencyMs); // cause
  await sleep(200); // cause
});
test('stays logged in', async () => {
  session = 'ada';
  await sleep(600);
  assert.equal(session, 'ada');
});
