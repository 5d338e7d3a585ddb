// Writes so often that level watch takes its wrappers off the streams. Then keeps writing to a stream that is full.
import { PassThrough, Writable } from 'node:stream';
import { setTimeout as sleep } from 'node:timers/promises';

const stuck = new Writable({ objectMode: true, write() {} });
const healthy = new PassThrough().resume();
const { write } = Writable.prototype;
async function repeatUntil(isDone, work) {
  for (let round = 0; round < 3000 && !isDone(); round++) {
    for (let count = 0; count < 200; count++) work();
    await sleep(1);
  }
  console.log(isDone());
}

await repeatUntil(
  () => Writable.prototype.write !== write,
  () => healthy.write('x'),
);
const flood = () => stuck.write({}); // fills
await repeatUntil(() => Writable.prototype.write === write, flood);
const size = stuck.writableLength;
await repeatUntil(() => stuck.writableLength > 4 * size + 1000, flood);
