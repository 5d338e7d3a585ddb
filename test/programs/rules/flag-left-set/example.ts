// After one failure, the job never runs again.
import { setTimeout as sleep } from 'node:timers/promises';

let busy = false;

async function upload(round: number): Promise<void> {
  await sleep(1);
  if (round === 1) throw new Error('The server is down');
}

async function tick(round: number): Promise<void> {
  if (busy) return;
  busy = true; // finds: flag-left-set: busy was set here and never reset, because of an error at example.ts:14. At least 3 later checks found it still set.
  await upload(round);
  busy = false;
}

for (let round = 0; round < 5; round++) await tick(round).catch(() => {});
