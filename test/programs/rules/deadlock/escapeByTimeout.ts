// A cycle of promises that a timeout would end.
import { setTimeout as sleep } from 'node:timers/promises';

async function load(): Promise<void> {
  await null;
  await Promise.race([loading, sleep(60_000)]);
}

const loading: Promise<void> = load();
setImmediate(() => process.exit());
