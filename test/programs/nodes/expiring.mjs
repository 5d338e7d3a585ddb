// Says everything about its node at the start, and then runs for three seconds.
import { channel } from 'node:diagnostics_channel';
import { createServer } from 'node:net';
import { setTimeout } from 'node:timers/promises';

process.title = 'first';
channel('trace-concurrency').publish({ node: 'boss' });
channel('trace-concurrency').publish({ state: { term: 1 } });
createServer().listen(0, '127.0.0.1').unref();
for (let round = 0; round < 60; round++) await setTimeout(50);
