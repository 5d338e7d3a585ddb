// The program of the guide "My program doesn't exit, or exits too early": nothing keeps the process open while `save` waits.

import { setTimeout as sleep } from 'node:timers/promises';

async function save() {
  await sleep(50);
  await sleep(1000, undefined, { ref: false });
}

await save();
