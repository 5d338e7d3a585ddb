// One job does not release its permit, so the jobs after it wait forever, while the rest of the program goes on.
import { setTimeout as sleep } from 'node:timers/promises';

const queue: (() => void)[] = [];
let permits = 1;

async function acquire(): Promise<void> {
  if (permits > 0) permits--;
  else await new Promise<void>((resolve) => queue.push(resolve));
}

function release(): void {
  const next = queue.shift();
  if (next === undefined) permits++;
  else next();
}

async function run(job: number): Promise<void> {
  await acquire(); // finds: resource-exhausted: run never released the resource from acquire()…
  await sleep(1);
  if (job !== 2) release();
}

for (let job = 0; job < 6; job++) void run(job);
await sleep(50);
