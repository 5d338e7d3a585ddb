// A worker function waits for another job of its queue, which has started and hangs for its own reason.
import { createQueue } from '../../locks/queue.ts';

const builds = createQueue(build, 2);

async function build(depth: number): Promise<void> {
  if (depth > 0) await builds.push(depth - 1);
  else await new Promise(() => {}); // finds: exited-early: …
}

await builds.push(1);
