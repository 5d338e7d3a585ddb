// A read times out, because another call blocks the event loop.
import { setTimeout as sleep } from 'node:timers/promises';

async function load() {
  await new Promise((_, reject) => setTimeout(reject, 300, new Error('timed out')));
}
async function crunch() {
  await sleep(10);
  for (const until = Date.now() + 800; Date.now() < until; );
}
void crunch();
void load();
