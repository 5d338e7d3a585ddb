// Three counters number their tickets without a lock.

import { setTimeout } from 'node:timers/promises';

const printed: number[] = [];

async function print(counter: number): Promise<string> {
  await setTimeout(2);
  const number = printed.length;
  await setTimeout(2);
  printed[number] = counter;
  return `${counter}: ${number}`;
}

console.log(await Promise.all([1, 2, 3].map(print)));
