// The result is wrong because of an event that came before its listener.
import assert from 'node:assert/strict';
import { createInterface } from 'node:readline';
import { Readable } from 'node:stream';
import { setTimeout as sleep } from 'node:timers/promises';

const input = Readable.from(['a\nb\n']);
const lines = createInterface({ input });
let count = 0;
await sleep(50);
lines.on('line', () => count++);
await sleep(50);
assert.equal(count, 2);
