// Decides whether an operation has become faster or slower. A false claim is worse than a missed change.
//
// A change is beyond the spread if the middle halves of the two runs don't overlap, if chance would rarely sort their samples so well,
// and if it is larger than the usual drift between two runs, which the samples of one run can't show.

import { countBefore } from '../../model/columns/binarySearch.ts';
import type { Nanoseconds } from '../../model/units.ts';

export interface TimeSample {
  readonly ns: Nanoseconds;
  /** The part in which its thread was ready, but had no CPU. */
  readonly cpuWaitNs: Nanoseconds;
}

/** `busy`: the change is beyond the spread only with the time spent waiting for a CPU. `few`: there are too few samples to tell. */
export type TimeVerdict = 'faster' | 'slower' | 'same' | 'busy' | 'few';

/** With fewer, even samples that don't overlap at all miss {@link minDeviations}. */
const minSamples = 5;
/** Of the Mann-Whitney U statistic. Chance exceeds it less than once in a hundred comparisons. */
const minDeviations = 2.6;
const drift = { share: 0.1, ns: 1e6 };
/** Without a spread, only so large a change is worth a sentence. */
const notable = { share: 0.2, ns: 100e6 };

export function judgeTime(a: readonly TimeSample[], b: readonly TimeSample[]): TimeVerdict {
  if (Math.min(a.length, b.length) < minSamples) return 'few';
  const verdict = compareSorted(sortedTimes(a), sortedTimes(b));
  if (verdict === 'same') return verdict;
  return compareSorted(sortedOwnTimes(a), sortedOwnTimes(b)) === verdict ? verdict : 'busy';
}

export function isBeyondSpread(verdict: string): verdict is 'faster' | 'slower' {
  return verdict === 'faster' || verdict === 'slower';
}

/** Whether the medians of few samples are far apart, also without the time spent waiting for a CPU. */
export function isNotable(a: readonly TimeSample[], b: readonly TimeSample[]): boolean {
  const direction = directionBeyond(notable, sortedTimes(a), sortedTimes(b));
  return direction !== 0 && direction === directionBeyond(notable, sortedOwnTimes(a), sortedOwnTimes(b));
}

export function sortedTimes(samples: readonly TimeSample[]): Float64Array {
  return Float64Array.from(samples, ({ ns }) => ns).sort();
}

function sortedOwnTimes(samples: readonly TimeSample[]): Float64Array {
  return Float64Array.from(samples, ({ ns, cpuWaitNs }) => ns - cpuWaitNs).sort();
}

/** By the nearest-rank method, as everywhere on the timeline. */
export function percentileOf(sorted: Float64Array, share: number): number {
  return sorted[Math.max(0, Math.ceil(share * sorted.length) - 1)];
}

function compareSorted(a: Float64Array, b: Float64Array): 'faster' | 'slower' | 'same' {
  const direction = directionBeyond(drift, a, b);
  if (direction > 0 && isClearlyBelow(a, b)) return 'slower';
  if (direction < 0 && isClearlyBelow(b, a)) return 'faster';
  return 'same';
}

/** 1 if the median has grown by more than the limit, −1 if it has shrunk by more, and otherwise 0. */
function directionBeyond(limit: { readonly share: number; readonly ns: Nanoseconds }, a: Float64Array, b: Float64Array): number {
  const [beforeNs, afterNs] = [percentileOf(a, 0.5), percentileOf(b, 0.5)];
  const minNs = Math.max(limit.ns, limit.share * Math.min(beforeNs, afterNs));
  return Math.abs(afterNs - beforeNs) >= minNs ? Math.sign(afterNs - beforeNs) : 0;
}

function isClearlyBelow(short: Float64Array, long: Float64Array): boolean {
  if (percentileOf(short, 0.75) >= percentileOf(long, 0.25)) return false;
  const pairs = short.length * long.length;
  const orderedPairs = long.reduce((sum, ns) => sum + countBefore(short.length, (at) => short[at] < ns), 0);
  const deviation = Math.sqrt((pairs * (short.length + long.length + 1)) / 12);
  return orderedPairs - pairs / 2 >= minDeviations * deviation;
}
