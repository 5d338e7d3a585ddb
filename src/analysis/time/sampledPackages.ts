// Names the packages that have run in many short times, from the samples that happen to be in them.

import { countBefore } from '../../model/columns/binarySearch.ts';
import type { ThreadIndex } from '../../model/trace/indexes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { byThread, observationsOf } from '../observations.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import type { ThreadRange } from './computedFunctions.ts';
import { cpuSamplesOf, type Stack } from './cpuSamples.ts';

/** The number of samples by package. Other code has the empty name. */
export type PackageCounts = Map<string, number>;

/** In order of time. */
interface PackageSamples {
  readonly timeNs: readonly Nanoseconds[];
  readonly names: readonly string[];
}

/** Fewer samples can agree by chance. */
const minSamples = 5;
const maxNames = 2;

/** The samples of `--profile` are denser than those of the watchdog, and cover workers too. */
const samplesOf = oncePerTrace((trace): ReadonlyMap<ThreadIndex, PackageSamples> => {
  const samples = new Map<ThreadIndex, PackageSamples>();
  for (const [thread, ticks] of byThread(trace, observationsOf(trace, 'packageSample')))
    samples.set(thread, { timeNs: ticks.map(({ atNs }) => atNs), names: ticks.map(({ name }) => name) });
  for (const [thread, { timeNs, stack }] of cpuSamplesOf(trace)) samples.set(thread, { timeNs, names: stack.map(packageOfStack) });
  return samples;
});

/** As in the watchdog, it is the package that the user's code or the event loop has called, so that its dependencies count for it. */
function packageOfStack(stack: Stack): string {
  let name = '';
  for (let at: Stack | null = stack; at !== null && at.top.owner !== 'user'; at = at.caller) name = at.top.packageName || name;
  return name;
}

/** Adds the samples in a range to `counts`. O(log samples + those in the range). */
export function countPackages(trace: Trace, { thread, fromNs, toNs }: ThreadRange, counts: PackageCounts): void {
  const samples = samplesOf(trace).get(thread);
  if (samples === undefined) return;
  const { timeNs, names } = samples;
  for (let at = countBefore(timeNs.length, (each) => timeNs[each] < fromNs); timeNs[at] < toNs; at++)
    counts.set(names[at], (counts.get(names[at]) ?? 0) + 1);
}

/** The package that has most of the samples, or else the busiest ones if packages together have most of them. Otherwise it is empty. */
export function mainPackagesOf(counts: PackageCounts, minCount: number = minSamples): readonly string[] {
  const total = [...counts.values()].reduce((sum, count) => sum + count, 0);
  const inPackages = total - (counts.get('') ?? 0);
  if (total < minCount || 2 * inPackages <= total) return [];

  const busiest = [...counts].filter(([name]) => name !== '').sort(([, a], [, b]) => b - a);
  const hasMajority = 2 * busiest[0][1] > total;
  return busiest.slice(0, hasMajority ? 1 : maxNames).map(([name]) => name);
}

/** The package that has most of the samples in one range, however few they are. */
export function packageIn(trace: Trace, range: ThreadRange): string | undefined {
  const counts: PackageCounts = new Map();
  countPackages(trace, range, counts);
  const packages = mainPackagesOf(counts, 1);
  return packages.length === 1 ? packages[0] : undefined;
}
