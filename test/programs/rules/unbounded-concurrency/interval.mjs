// Intervals that are faster than their calls: a job, a job with a guard, and a load generator.
import { setImmediate as pause } from 'node:timers/promises';

const { promise: backend, resolve } = Promise.withResolvers();
let [polls, isSyncing] = [0, false];

async function poll() {
  await pause();
  if (++polls === 5) resolve();
  await backend;
}
async function sync() {
  if (isSyncing) return;
  isSyncing = true;
  await request();
  isSyncing = false;
}
async function request() {
  await pause();
  await backend;
}

const timer = setInterval(poll, 1); // finds: unbounded-concurrency: Calls of poll overlap…
const others = [setInterval(sync, 1), setInterval(request, 1)];
await backend;
for (const each of [timer, ...others]) clearInterval(each);
