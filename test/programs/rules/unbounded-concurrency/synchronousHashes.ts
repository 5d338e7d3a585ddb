// Synchronous calls create requests too, but one at a time.
import { pbkdf2Sync } from 'node:crypto';
import { setImmediate } from 'node:timers/promises';

for (let pin = 0; pin < 600; pin++) pbkdf2Sync(String(pin), 'salt', 1, 8, 'sha256');
await setImmediate();
