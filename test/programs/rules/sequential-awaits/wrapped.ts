// Only the body of a function shows that it reads.
import { setTimeout as sleep } from 'node:timers/promises';

const query = (id: number) => sleep(40, { id });
const customer = (id: number) => query(id);

for (const id of [1, 2, 3, 4, 5, 6]) console.log(await customer(id)); // finds: sequential-awaits: …6 calls of customer…

async function decorate(id: number) {
  const row = await query(id);
  return [row];
}
for (const id of [1, 2, 3, 4, 5]) console.log(await decorate(id)); // finds: sequential-awaits: …5 calls of decorate…
