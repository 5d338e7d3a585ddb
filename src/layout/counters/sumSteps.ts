// Adds up counters.

import { StepPyramid } from './stepPyramid.ts';

/** Smaller sums are rounding errors. */
const minValue = 1e-9;

/** A counter is zero where it has no samples. O(steps log steps). */
export function sumSteps(counters: readonly StepPyramid[]): StepPyramid {
  if (counters.length === 1) return counters[0];
  const changes = new Map<number, number>();
  for (const { fromNs, value, endNs } of counters) {
    for (let step = 0; step <= value.length && value.length > 0; step++) {
      const atNs = fromNs[step] ?? endNs;
      changes.set(atNs, (changes.get(atNs) ?? 0) + (value[step] ?? 0) - (value[step - 1] ?? 0));
    }
  }
  const times = Float64Array.from(changes.keys()).sort();
  const fromNs = times.subarray(0, -1);
  let sum = 0;
  const sums = fromNs.map((atNs) => {
    sum += changes.get(atNs)!;
    return sum < minValue ? 0 : sum;
  });
  return new StepPyramid(fromNs, sums, times.at(-1) ?? 0);
}
