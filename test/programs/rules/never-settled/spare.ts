// Functions that are still waiting when the program ends, although nothing is wrong.
import { once } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';

const jobs: number[] = [];
const idle: ((job: number) => void)[] = [];

async function take(): Promise<number> {
  return jobs.shift() ?? (await new Promise((resolve) => idle.push(resolve)));
}

/** There are more consumers than jobs. */
async function consume(): Promise<never> {
  for (;;) {
    await take();
    await sleep(1);
  }
}

let rounds = 0;

/** Does several things for each job. */
async function consumeInSteps(): Promise<never> {
  for (;;) {
    rounds++;
    await new Promise<number>((resolve) => idle.push(resolve));
    for (const step of [1, 2, 3]) await sleep(step);
    await null;
    await null;
    await null;
  }
}

async function delay(forMs: number): Promise<void> {
  await new Promise((resolve) => setTimeout(resolve, forMs).unref());
}

async function refresh(): Promise<void> {
  await delay(60_000);
}

async function* count(): AsyncGenerator<number> {
  yield 1;
  yield 2;
}

async function failOnDisconnect(): Promise<void> {
  await once(process, 'disconnect');
  throw new Error('disconnected');
}

async function returnPromise(): Promise<void> {
  return new Promise(() => {});
}

async function loseRace(): Promise<void> {
  await new Promise(() => {});
}

async function main(): Promise<void> {
  await count().next();
  await Promise.race([sleep(1), loseRace()]);
  while (rounds < 2) await sleep(1);
  await sleep(1);
}

jobs.push(1, 2);
void refresh();
void consumeInSteps();
idle.shift()?.(1);
for (let consumer = 0; consumer < 4; consumer++) void consume();
void failOnDisconnect();
void returnPromise();
await main();
