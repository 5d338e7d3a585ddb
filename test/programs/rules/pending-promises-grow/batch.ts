// A whole list is queued at once, and then worked off.
import { setImmediate } from 'node:timers/promises';

let last = Promise.resolve();
for (let job = 0; job < 1000; job++) last = last.then(() => setImmediate());
await last;
