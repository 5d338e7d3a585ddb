// Stops and restarts reading after the end of the stream has arrived, which makes the operating system report that end again.
import { once } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import { socketPair } from './sockets.mjs';

const [client, accepted] = await socketPair({ highWaterMark: 1, allowHalfOpen: true });
client.resume().end('bytes');
await once(accepted, 'readable');
await sleep(5);
await once(accepted.resume(), 'end');
await sleep(5);
accepted.end();
