// Waits of all kinds. Each line with the comment `long` waits for more than two ticks, in the main thread and in a worker.
import { once } from 'node:events';
import { Readable } from 'node:stream';
import { setTimeout as sleep } from 'node:timers/promises';
import { isMainThread, Worker } from 'node:worker_threads';

const waitMs = 25;
/** The timer starts when the caller has suspended, so that a busy machine can't shorten the wait. */
const pause = () => Promise.resolve().then(() => sleep(waitMs));
function spin(ms = waitMs) {
  for (const start = performance.now(); performance.now() - start < ms; );
}
async function leaf() {
  await pause(); // long
}
class Store {
  async load() {
    await leaf(); // long
  }
}
async function caller() {
  await new Store().load(); // long
}
async function awaitsSomethingElse() {
  const loading = leaf();
  await sleep(waitMs).then(pause); // long
  await loading;
}
async function quick(value) {
  await null;
  return value;
}
async function fails() {
  await pause(); // long
  throw new Error('expected');
}
async function catches() {
  try {
    await fails(); // long
  } catch {}
}
async function* numbers() {
  for (let number = 0; number < 3; number++) {
    await pause(); // long
    yield number;
  }
}
async function iterates() {
  // biome-ignore format: the comment belongs to this line
  for await (const number of numbers()) { // long
    if (number === 2) break;
  }
  const stream = new Readable({ objectMode: true, highWaterMark: 0, read: () => void setTimeout(() => stream.push(1), waitMs) });
  // biome-ignore format: the comment belongs to this line
  for await (const _ of stream) { // long
    break;
  }
}
async function waitsWithinTurn() {
  await Promise.resolve().then(spin); // long
}
async function afterTightLoop() {
  for (let round = 0; round < 3000; round++) await quick(round);
  await caller(); // long
}
async function main() {
  for (let round = 0; round < 2; round++) {
    await Promise.all([iterates(), caller(), catches(), awaitsSomethingElse()]); // long
    await waitsWithinTurn(); // long
    await Promise.resolve(2).then(spin); // long
  }
  await afterTightLoop(); // long
}

await main(); // long
if (isMainThread) await once(new Worker(new URL(import.meta.url)), 'exit');
