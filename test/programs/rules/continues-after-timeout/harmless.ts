// Calls overlap after timers, but were cancelled, started in steps, or taken from a pool.
import { setTimeout as sleep } from 'node:timers/promises';

async function work(ms: number, signal?: AbortSignal): Promise<void> {
  await sleep(ms, undefined, { signal });
}

for (const ms of [400, 5]) {
  const controller = new AbortController();
  try {
    await Promise.race([work(ms, controller.signal), new Promise((_resolve, reject) => setTimeout(reject, 50))]);
  } catch {
    controller.abort();
  }
}

const started: Promise<void>[] = [];
for (let step = 0; step < 4; step++) {
  started.push(work(40).catch(console.error));
  await new Promise((resolve) => setTimeout(resolve, 10));
}
await Promise.all(started);

const running = new Set<Promise<unknown>>();
for (const ms of [40, 5, 5, 30, 5]) {
  const job = work(ms).then(() => running.delete(job));
  if (running.add(job).size > 1) await Promise.race(running);
}
