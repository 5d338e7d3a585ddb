// Determines when threads ended that did not record it, because they were killed or terminated.

import type { RunManifest } from '../../model/contract/launch.ts';
import type { SampledThreads } from '../counters/sampledThreads.ts';
import type { ThreadReplay } from '../thread/threadReplay.ts';
import type { ThreadJoins } from './joinThreads.ts';
import type { KnownProcess } from './processes.ts';

/** Maximum interval of the sampler. A process that was sampled shortly before the end of the run ended with it. */
const maxSampleNs = 1e9;

export interface EndSources {
  readonly processes: readonly KnownProcess[];
  readonly joins: Pick<ThreadJoins, 'joins'>;
  readonly sampled: SampledThreads;
  /** Have a series for each pid, which ends when the launcher has last seen its process. */
  readonly lifetimes: readonly ThreadReplay[];
  readonly ended: RunManifest['ended'];
  readonly live: boolean;
}

/**
 * Returns the end of each thread: from its own records, else from the thread that was notified, else the time until which the launcher saw
 * it. If none of these exist, it is the time of the last record. NaN for a thread that may still run. O(threads).
 */
export function threadEnds({ processes, joins, sampled, lifetimes, ended, live }: EndSources): readonly number[] {
  const notifiedNs = new Map(joins.joins.map(({ exited, timeNs }) => [exited, timeNs]));
  const seenNs = new Map(lifetimes.flatMap(({ counters }) => counters.series.map(({ pid, endNs }) => [pid, endNs] as const)));
  const lastWithPid = new Map(processes.map(({ threads }, process) => [threads[0].header.pid, process]));
  const ends: number[] = [];
  for (const [process, { threads }] of processes.entries()) {
    const main = threads[0];
    const { pid } = main.header;
    const mainSampledNs = sampled.of(main)?.endNs ?? (lastWithPid.get(pid) === process ? seenNs.get(pid) : undefined);
    const endedWithRun = process === 0 && ended !== undefined && ended.atNs - (mainSampledNs ?? ended.atNs) < maxSampleNs;
    const processNs = notifiedNs.get(ends.length) ?? (endedWithRun ? ended.atNs : mainSampledNs);
    for (const thread of threads) {
      const { ended: own, state } = thread.replay;
      const ownSampledNs = sampled.of(thread)?.endNs;
      const isEarlier = ownSampledNs !== undefined && mainSampledNs !== undefined && ownSampledNs < mainSampledNs;
      const knownNs = notifiedNs.get(ends.length) ?? (live ? Number.NaN : isEarlier ? ownSampledNs : processNs);
      ends.push(own === null ? Math.max(state.nowNs, knownNs ?? 0) : state.nowNs);
    }
  }
  return ends;
}
