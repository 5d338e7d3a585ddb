// A callback releases the connection after the function has returned.
import { Semaphore } from '../../locks/locks.ts';

const connections = new Semaphore(2);

async function save(text: string): Promise<void> {
  await connections.acquire();
  setTimeout(() => connections.release(), text.length);
}

await Promise.allSettled(['1', '{', '[', '2'].map(save));
