// A database accepts only ten queries at a time.
import { setTimeout as sleep } from 'node:timers/promises';

let active = 0;
async function query() {
  await sleep(1);
  if (++active > 10) throw new Error('too many clients');
}

await Promise.allSettled(Array.from({ length: 100 }, query)); // finds: unbounded-concurrency: … 100 calls of query concurrently, and 90 of them failed.
