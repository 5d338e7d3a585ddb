// Each job of a limiter waits for another job of the same limiter.
import { createLimit } from '../../locks/locks.ts';

const limit = createLimit(2);

async function crawl(depth: number): Promise<void> {
  if (depth === 0) return;
  await Promise.all([1, 2].map(() => limit(() => crawl(depth - 1)))); // finds: deadlock: Deadlock: crawl waits at limit(), but all 2 slots…
}

await crawl(2);
