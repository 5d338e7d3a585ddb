// A timer uses what its creator has not loaded yet.
import { setTimeout as sleep } from 'node:timers/promises';

let config;
async function boot() {
  setTimeout(() => console.log(config.port), 20);
  await sleep(500);
  config = { port: 1 };
}
await boot();
