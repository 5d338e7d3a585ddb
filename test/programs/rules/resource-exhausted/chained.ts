// A promise chain skips the release after an error.
import { Semaphore } from '../../locks/locks.ts';

const pool = new Semaphore(2);

function save(text: string): Promise<void> {
  const parsed = pool.acquire().then(() => JSON.parse(text)); // finds: resource-exhausted: Calls are blocked at pool.acquire()…
  return parsed.then(() => pool.release());
}

await Promise.allSettled(['1', '{', '[', '2'].map(save));
