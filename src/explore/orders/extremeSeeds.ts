// Finds the seeds with which `Math.random` starts with its largest or smallest numbers, so that random sleeps are about as long as they can be.

import { createRandom } from '../../model/schedule/random.ts';

/** A sleep can also get longer with a smaller number. The more draws a seed must serve, the less extreme each one is. */
const wishes = [
  { draws: 3, sign: 1 },
  { draws: 12, sign: 1 },
  { draws: 3, sign: -1 },
];
const candidates = 20_000;

/** @param thread - the name of the thread that draws */
export function findExtremeSeeds(thread: string): readonly number[] {
  return wishes.map(({ draws, sign }) => {
    const scores = Array.from({ length: candidates }, (_, seed) => sign * sumOfDraws(`${seed} ${thread}`, draws));
    return scores.indexOf(Math.max(...scores));
  });
}

function sumOfDraws(seed: string, draws: number): number {
  const random = createRandom(seed);
  let sum = 0;
  for (let count = 0; count < draws; count++) sum += random();
  return sum;
}
