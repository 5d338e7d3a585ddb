// A test sleeps instead of awaiting a call.
import assert from 'node:assert';
import { latencyMs, sleep, test } from './support/harness.mjs';

const saved = [];
async function save(user) {
  await sleep(latencyMs); // cause
  saved.push(user);
}
test('saves the user', async () => {
  save('ada');
  await sleep(200); // cause
  assert.equal(saved.length, 1);
});
