// An error skips the release, until no connection is left.
import { Semaphore } from '../../locks/locks.ts';

const connections = new Semaphore(2);

async function save(text: string): Promise<void> {
  await connections.acquire(); // finds: resource-exhausted: save threw an error and never released the resource from connections.acquire()…
  JSON.parse(text);
  connections.release();
}

await Promise.allSettled(['1', '{', '[', '2'].map(save));
