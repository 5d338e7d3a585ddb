// How long each async function and each await in the source took.

import { detailOf } from '../../analysis/coverage.ts';
import { selfTimes, waitLength } from '../../analysis/time/selfTime.ts';
import type { SourceIndex, TaskIndex } from '../../model/trace/indexes.ts';
import { sourceLocation } from '../../model/trace/sourceLocation.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { codeOf, taskCodesOf, waitReasons } from '../../model/vocabulary.ts';
import type { Percentiles, SiteTiming } from '../../protocol/siteTiming.ts';
import { percentiles } from './distribution.ts';

const functionCodes = taskCodesOf('function');
const awaitReasons: ReadonlySet<number> = new Set([codeOf(waitReasons, 'await'), codeOf(waitReasons, 'for await')]);

interface Samples {
  readonly kind: SiteTiming['kind'];
  readonly runningNs: number[];
  readonly waitingNs: number[];
  pending: number;
  /** Of an await: the time that no recorded function explains. */
  ownNs: number;
}

/** An await stands out if it has at least this share of the time of the slowest one. */
const minSlowShare = 0.5;

/**
 * Combines all threads. Ignores calls that started at level `watch`, which
 * records the slow ones rather than the typical ones. O(tasks + slices + waits).
 */
export function siteTimings(trace: Trace): readonly SiteTiming[] {
  const samples = collectSamples(trace);
  const slowestNs = [...samples.values()].reduce((most, { ownNs }) => Math.max(most, ownNs), 0);
  return Array.from(samples, ([source, { kind, runningNs, waitingNs, pending, ownNs }]) => ({
    kind,
    name: trace.strings[trace.sources.name[source]],
    location: sourceLocation(trace, source)!,
    ended: waitingNs.length,
    pending,
    running: percentilesOf(runningNs),
    waiting: percentilesOf(waitingNs),
    waitedNs: waitingNs.reduce((sum, ns) => sum + ns, 0),
    ...(ownNs > 0 && ownNs >= slowestNs * minSlowShare && { isSlowest: true as const }),
  }));
}

function collectSamples(trace: Trace): ReadonlyMap<SourceIndex, Samples> {
  const { tasks, waits } = trace;
  const bySource = new Map<SourceIndex, Samples>();
  const isTypical = (task: TaskIndex): boolean => detailOf(trace, tasks.thread[task], tasks.createdNs.at(task)) === 'full';
  const isFunction = (task: TaskIndex): boolean => task >= 0 && tasks.source[task] !== 0 && functionCodes.has(tasks.kind[task]);
  const add = (kind: Samples['kind'], source: SourceIndex, endNs: number, waitingNs: number, runningNs?: number): void => {
    const samples = bySource.get(source) ?? { kind, runningNs: [], waitingNs: [], pending: 0, ownNs: 0 };
    bySource.set(source, samples);
    if (Number.isNaN(endNs)) samples.pending++;
    else {
      samples.waitingNs.push(waitingNs);
      if (runningNs !== undefined) samples.runningNs.push(runningNs);
    }
  };
  const waitingNs = new Float64Array(tasks.count);
  for (let wait = 0; wait < waits.count; wait++) {
    const lengthNs = waitLength(trace, wait);
    waitingNs[waits.task[wait]] += lengthNs;
    if (waits.source[wait] === 0 || !awaitReasons.has(waits.reason[wait]) || !isTypical(waits.task[wait])) continue;
    add('await', waits.source[wait], waits.endNs.at(wait), lengthNs);
    const hasEnded = !Number.isNaN(waits.endNs.at(wait));
    if (hasEnded && !isFunction(waits.awaited[wait])) bySource.get(waits.source[wait])!.ownNs += lengthNs;
  }
  selfTimes(trace).forEach((runningNs, task) => {
    if (isFunction(task) && isTypical(task)) add('function', tasks.source[task], tasks.settledNs.at(task), waitingNs[task], runningNs);
  });
  return bySource;
}

function percentilesOf(values: readonly number[]): Percentiles | null {
  if (values.length === 0) return null;
  const [medianNs, p99Ns, maxNs] = percentiles(Float64Array.from(values), [0.5, 0.99, 1]);
  return { medianNs, p99Ns, maxNs };
}
