// Promises that leave a `try` block, and one that doesn't need what the block releases.
import { setImmediate as pause } from 'node:timers/promises';

const client = { query: () => pause(), release() {} };
async function fail() {
  await pause();
  throw new Error('unavailable');
}

async function report(isEarly) {
  try {
    if (isEarly) return client.query(); // finds: not-awaited: client.query() is returned without await…
    const rows = await client.query();
    return pause(rows);
  } finally {
    client.release();
  }
}

async function price(isCached) {
  try {
    if (isCached) return pause(1);
    return fail(); // finds: not-awaited: fail() is not awaited, so the try block did not catch its error.
  } catch {
    return 0;
  }
}

await Promise.allSettled([report(true), report(false), price(true), price(false)]);
