// A query races with its timeout.
import assert from 'node:assert';
import { latencyMs, sleep, test } from './support/harness.mjs';

async function query() {
  await sleep(latencyMs); // cause
  return 'rows';
}
const timeout = (ms) => new Promise((resolve) => setTimeout(resolve, ms, 'timeout')); // cause
test('answers in time', async () => {
  assert.equal(await Promise.race([query(), timeout(200)]), 'rows');
});
