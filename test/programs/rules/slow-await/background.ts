// A slow call is not on the critical path.

import { setTimeout as sleep } from 'node:timers/promises';

async function warmCache(): Promise<void> {
  await sleep(300);
}

const warming = warmCache();
await sleep(350);
await warming;
