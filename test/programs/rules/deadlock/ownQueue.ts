// Each call of a worker function waits for another job of its queue.
import { createQueue } from '../../locks/queue.ts';

const builds = createQueue(build, 2);

async function build(depth: number): Promise<void> {
  if (depth > 0) await builds.push(depth - 1); // finds: deadlock: Deadlock: build waits at builds.push(), but all 2 slots…
}

await builds.push(2);
