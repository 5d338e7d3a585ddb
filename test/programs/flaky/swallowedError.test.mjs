// A call fails now and then, and its caller hides the error.
import assert from 'node:assert';
import { latencyMs, sleep, test } from './support/harness.mjs';

async function fetchRate() { // cause
  await sleep(1);
  if (latencyMs > 1) throw new Error('rate limited');
  return 2;
}
test('converts the price', async () => {
  const rate = await fetchRate().catch(() => 1);
  assert.equal(10 * rate, 20);
});
