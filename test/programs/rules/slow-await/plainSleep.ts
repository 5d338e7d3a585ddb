// Top-level code sleeps on purpose.

import { setTimeout as sleep } from 'node:timers/promises';

await sleep(300);
