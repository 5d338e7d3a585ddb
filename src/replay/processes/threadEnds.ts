// Determines when threads ended that did not record it, because they were killed or terminated.

import type { RunManifest } from '../../model/contract/launch.ts';
import type { SampledThreads } from '../counters/sampledThreads.ts';
import type { ThreadReplay } from '../thread/threadReplay.ts';
import type { ThreadJoins } from './joinThreads.ts';
import type { KnownProcess, KnownThread } from './processes.ts';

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
  /** In a cluster, the first process is not the one whose end ends the run. */
  readonly isCluster: boolean;
}

/**
 * Returns the end of each thread: from its own records, else from the thread that was notified, else the time until which the launcher saw
 * it. If none of these exist, it is the time of the last record. NaN for a thread that may still run. O(threads).
 */
export function threadEnds({ processes, joins, sampled, lifetimes, ended, live, isCluster }: EndSources): readonly number[] {
  const notifiedNs = new Map(joins.joins.map(({ exited, timeNs }) => [exited, timeNs]));
  const seenNs = new Map(lifetimes.flatMap(({ counters }) => counters.series.map(({ pid, endNs }) => [pid, endNs] as const)));
  const lastWithPid = new Map(processes.map(({ threads }, process) => [threads[0].header.pid, process]));
  const restartOf = findRestarts(isCluster ? processes : []);
  const ends: number[] = [];
  for (const [process, { threads }] of processes.entries()) {
    const main = threads[0];
    const { pid } = main.header;
    const mainSampledNs = sampled.of(main)?.endNs ?? (lastWithPid.get(pid) === process ? seenNs.get(pid) : undefined);
    const endedWithRun = process === 0 && !isCluster && ended !== undefined && ended.atNs - (mainSampledNs ?? ended.atNs) < maxSampleNs;
    const processNs = notifiedNs.get(ends.length) ?? (endedWithRun ? ended.atNs : mainSampledNs);
    // The commands of a cluster have no traced parent that would record their ends.
    const goneNs = isCluster ? earliest(sampled.of(main)?.running.endNs, restartOf(main)) : Number.NaN;
    for (const thread of threads) {
      const { ended: own, state } = thread.replay;
      const ownSampledNs = sampled.of(thread)?.endNs;
      // The last sample of a process that is being killed can already lack its workers.
      const isEarlier = ownSampledNs !== undefined && mainSampledNs !== undefined && mainSampledNs - ownSampledNs > maxSampleNs;
      const knownNs = notifiedNs.get(ends.length) ?? (live ? goneNs : earliest(goneNs, isEarlier ? ownSampledNs : processNs) || 0);
      ends.push(own === null && !thread.replay.node.hasStopSignal ? Math.max(state.nowNs, knownNs) : state.nowNs);
    }
  }
  return ends;
}

/** NaN if none is known. */
function earliest(...times: readonly (number | undefined)[]): number {
  const known = times.filter((time): time is number => time !== undefined && !Number.isNaN(time));
  return known.length === 0 ? Number.NaN : Math.min(...known);
}

/** The function returns when the command of a main thread was restarted, if it was. The launcher has killed its processes before. */
function findRestarts(processes: readonly KnownProcess[]): (main: KnownThread) => number | undefined {
  const keyOf = ({ replay: { node } }: KnownThread, more: number): string =>
    `${node.traits.get('start')} ${Number(node.traits.get('restarts') ?? 0) + more}`;
  const starts = new Map(processes.toReversed().map(({ threads: [main] }) => [keyOf(main, 0), main.header.startNs]));
  return (main) => starts.get(keyOf(main, 1));
}
