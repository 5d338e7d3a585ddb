// Two functions read, await and write the same value.
import assert from 'node:assert';
import { latencyMs, sleep, test } from './support/harness.mjs';

let balance = 100;
async function deposit() {
  const before = balance;
  await sleep(latencyMs); // cause
  balance = before + 50;
}
async function withdraw() {
  await sleep(200); // cause
  balance -= 30;
}
test('keeps both updates', async () => {
  await Promise.all([deposit(), withdraw()]);
  assert.equal(balance, 120);
});
