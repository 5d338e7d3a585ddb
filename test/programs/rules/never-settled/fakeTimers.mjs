import { mock } from 'node:test';
import { setTimeout } from 'node:timers/promises';

async function stamp() {
  await new Promise((resolve) => globalThis.setTimeout(resolve, 20)); // finds: never-settled: stamp was still waiting, and its globalThis.setTimeout is not the built-in one, so no timer was running.
}

await setTimeout(1);
mock.timers.enable({ apis: ['setTimeout'] });
stamp().then(() => console.log('stamped'));
