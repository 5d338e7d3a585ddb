// The producer adds five jobs in the time in which the consumer takes one.
import { setTimeout as sleep } from 'node:timers/promises';

const queue: (() => void)[] = [];

async function submit() {
  await new Promise<void>((done) => queue.push(done)); // finds: pending-promises-grow: Promises from new Promise are created faster…
}

for (let round = 0; round < 200; round++) {
  for (let job = 0; job < 5; job++) submit();
  await sleep(2);
  queue.shift()?.();
}
for (const done of queue) done();
