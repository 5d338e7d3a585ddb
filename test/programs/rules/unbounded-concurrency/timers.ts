// Many calls at once use up nothing, and some of them fail for another reason.
import { setTimeout as sleep } from 'node:timers/promises';

async function remind(id: number) {
  await sleep(10);
  if (id % 5 === 4) throw new Error('no address');
}

await Promise.allSettled(Array.from({ length: 600 }, (_, id) => remind(id)));
