// Only a background function waits for an unreferenced timer.
import { setTimeout as sleep } from 'node:timers/promises';

async function refresh(): Promise<void> {
  await sleep(60_000, null, { ref: false });
}

void refresh();
await sleep(1);
