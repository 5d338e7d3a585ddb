// A lease expires before the work is done that would have cleared its timer.
import assert from 'node:assert';
import { latencyMs, sleep, test } from './support/harness.mjs';

test('finishes within the lease', async () => {
  let isHeld = true;
  const expiry = setTimeout(() => (isHeld = false), 200); // cause
  await sleep(latencyMs); // cause
  clearTimeout(expiry);
  assert.ok(isHeld);
});
