// Fails for a reason of its own, and leaves a stream unread.
import { PassThrough } from 'node:stream';
import { setTimeout as sleep } from 'node:timers/promises';

new PassThrough().end('unread');
await sleep(1200);
process.exitCode = 1;
