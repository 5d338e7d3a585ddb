// One function takes items with LMPOP, and two others claim the entries of a stream that a first reader has failed to handle.

import { setTimeout as sleep } from 'node:timers/promises';
import { host, ports, sendCases } from './outcomes/cases.mjs';

const { Redis } = await import(process.env.CLIENT);
const client = new Redis({ host, port: ports.redis });
await client.del('parcels', 'letters');
await client.xgroup('CREATE', 'letters', 'post', '$', 'MKSTREAM');
const { letter } = await sendCases({ parcel: () => client.rpush('parcels', 'one'), letter: () => client.xadd('letters', '*', 'a', 'b') });

async function pop() {
  await client.blmpop(1, 1, 'parcels', 'LEFT');
  await sleep(1);
}
async function read() {
  await client.xreadgroup('GROUP', 'post', 'first', 'STREAMS', 'letters', '>');
  throw new Error('lost');
}
async function claim() {
  await client.xclaim('letters', 'post', 'second', 0, letter);
  throw new Error('lost again');
}
async function claimIdle() {
  await client.xautoclaim('letters', 'post', 'third', 0, '0');
  await sleep(1);
}
for (const take of [pop, read, claim, claimIdle]) await take().catch(() => {});
process.exit();
