// Promises that are awaited later or by other code, or that have members of their own.
import { setTimeout as sleep } from 'node:timers/promises';

const load = async (id: number) => await sleep(2, id);
const spawn = () => Object.assign(load(0), { pid: 1 });
const cache = new Map<number, Promise<number>>();

async function update(id: number) {
  if (!cache.get(id)) cache.set(id, load(id));
  return cache.get(id);
}

const started = [1, 1, 2].map(async (id) => await update(id));
const child = spawn();
console.log('started', child.pid);
for await (const id of started) console.log(id);
