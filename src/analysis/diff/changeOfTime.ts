// Decides whether an operation has become faster or slower. A false claim is worse than a missed change.
//
// A change is beyond the spread if the middle halves of the two runs don't overlap, and it is larger than the usual drift between two
// runs, which the samples of one run can't show. It is claimed if it remains without the recorded noise, and chance would rarely sort
// the samples so well.

import { countBefore } from '../../model/columns/binarySearch.ts';
import type { Nanoseconds } from '../../model/units.ts';

export interface TimeSample {
  readonly ns: Nanoseconds;
  /** The part that says nothing about the program: its thread has waited for a CPU, or has worked for the tracer. */
  readonly noiseNs: Nanoseconds;
}

/**
 * - `noise`: the change is beyond the spread only with the noise of the samples.
 * - `chance`: the change is beyond the spread, but outliers leave too much room for chance.
 * - `few`: there are too few samples to tell.
 */
export type TimeVerdict = 'faster' | 'slower' | 'same' | 'noise' | 'chance' | 'few';

/** A change of the median must reach both. */
interface Limit {
  readonly share: number;
  readonly ns: Nanoseconds;
}

/** With fewer, even samples that don't overlap at all miss {@link minDeviations}. */
const minSamples = 5;
/** Of the Mann-Whitney U statistic. Chance exceeds it less than once in a hundred comparisons. */
const minDeviations = 2.6;
const drift: Limit = { share: 0.1, ns: 1e6 };
/** Without a spread, only so large a change is worth a sentence. */
const notable: Limit = { share: 0.2, ns: 100e6 };
/**
 * The share of the noise that can be wrong: it comes from samples of the operating system, and a busy machine also runs code more
 * slowly. That rarely doubles a time, so a larger change needs less doubt.
 */
const noiseError = { usual: 0.5, ifDoubled: 0.25 };

export function judgeTime(a: readonly TimeSample[], b: readonly TimeSample[]): TimeVerdict {
  if (Math.min(a.length, b.length) < minSamples) return 'few';
  const [inA, inB] = [sortedTimes(a), sortedTimes(b)];
  const direction = directionBeyondSpread(drift, inA, inB);
  if (direction === 0) return 'same';
  if (direction !== directionBeyondSpread(withDoubt(drift, a, b), sortedOwnTimes(a), sortedOwnTimes(b))) return 'noise';
  if (direction > 0) return isRarelyChance(inA, inB) ? 'slower' : 'chance';
  return isRarelyChance(inB, inA) ? 'faster' : 'chance';
}

export function isBeyondSpread(verdict: string): verdict is 'faster' | 'slower' {
  return verdict === 'faster' || verdict === 'slower';
}

/** Whether the medians of few samples differ, and are far apart without their noise. */
export function isNotable(a: readonly TimeSample[], b: readonly TimeSample[]): boolean {
  const direction = directionBeyond(withDoubt(notable, a, b), sortedOwnTimes(a), sortedOwnTimes(b));
  return direction !== 0 && direction === directionBeyond({ ...drift, ns: notable.ns }, sortedTimes(a), sortedTimes(b));
}

/** The limit for times from which the noise was taken off. */
function withDoubt(limit: Limit, a: readonly TimeSample[], b: readonly TimeSample[]): Limit {
  const medians = [a, b].map((samples) => percentileOf(Float64Array.from(samples, ({ noiseNs }) => noiseNs).sort(), 0.5));
  const isDoubled = directionBeyond({ share: 1, ns: 0 }, sortedTimes(a), sortedTimes(b)) !== 0;
  const error = isDoubled ? noiseError.ifDoubled : noiseError.usual;
  return { ...limit, ns: limit.ns + error * Math.max(...medians) };
}

export function sortedTimes(samples: readonly TimeSample[]): Float64Array {
  return Float64Array.from(samples, ({ ns }) => ns).sort();
}

function sortedOwnTimes(samples: readonly TimeSample[]): Float64Array {
  return Float64Array.from(samples, ({ ns, noiseNs }) => ns - noiseNs).sort();
}

/** By the nearest-rank method, as everywhere on the timeline. */
export function percentileOf(sorted: Float64Array, share: number): number {
  return sorted[Math.max(0, Math.ceil(share * sorted.length) - 1)];
}

function directionBeyondSpread(limit: Limit, a: Float64Array, b: Float64Array): number {
  const direction = directionBeyond(limit, a, b);
  const [short, long] = direction > 0 ? [a, b] : [b, a];
  return percentileOf(short, 0.75) < percentileOf(long, 0.25) ? direction : 0;
}

/** 1 if the median has grown by more than the limit, −1 if it has shrunk by more, and otherwise 0. */
function directionBeyond(limit: Limit, a: Float64Array, b: Float64Array): number {
  const [beforeNs, afterNs] = [percentileOf(a, 0.5), percentileOf(b, 0.5)];
  const minNs = Math.max(limit.ns, limit.share * Math.min(beforeNs, afterNs));
  return Math.abs(afterNs - beforeNs) >= minNs ? Math.sign(afterNs - beforeNs) : 0;
}

function isRarelyChance(short: Float64Array, long: Float64Array): boolean {
  const pairs = short.length * long.length;
  const orderedPairs = long.reduce((sum, ns) => sum + countBefore(short.length, (at) => short[at] < ns), 0);
  const deviation = Math.sqrt((pairs * (short.length + long.length + 1)) / 12);
  return orderedPairs - pairs / 2 >= minDeviations * deviation;
}
