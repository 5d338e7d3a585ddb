// Finds what the launcher sampled about the OS threads of JavaScript threads.

import { countBefore } from '../../model/columns/binarySearch.ts';
import { entryOf } from '../../model/entryOf.ts';
import type { KnownThread } from '../processes/processes.ts';
import type { Stop } from '../stalls/stops.ts';
import type { ThreadReplay } from '../thread/threadReplay.ts';
import type { SampledSeries } from './sampledSeries.ts';
import { settleShares } from './settleShares.ts';

export interface SampledThread {
  readonly running: SampledSeries;
  readonly runnable: SampledSeries;
  /** Until when the sampler saw the thread. */
  readonly endNs: number;
}

export class SampledThreads {
  /** Whether nothing was sampled, for example because the operating system does not support it. */
  readonly isEmpty: boolean;
  /** By pid and OS thread, ordered by end. There are several if the ids were reused. */
  readonly #threads = new Map<string, SampledThread[]>();
  /** By pid. */
  readonly #stops: ReadonlyMap<number, readonly Stop[]>;

  /** O(samples). */
  constructor(samplers: readonly ThreadReplay[]) {
    this.isEmpty = samplers.length === 0;
    this.#stops = Map.groupBy(
      samplers.flatMap(({ stops }) => stops),
      ({ pid }) => pid,
    );
    const running = new Map<string, SampledSeries>();
    for (const { counters, state } of samplers) {
      for (const series of settleShares(counters.series)) {
        const endNs = Number.isNaN(series.endNs) ? state.nowNs : series.endNs;
        const key = `${series.pid} ${series.osThread}`;
        if (series.osThread === 0) continue;
        if (series.kind === 'running') running.set(key, series);
        const other = running.get(key);
        if (series.kind !== 'runnable' || other === undefined) continue;
        const threads = entryOf(this.#threads, key, () => []);
        if (endNs > (threads.at(-1)?.endNs ?? -1)) threads.push({ running: other, runnable: series, endNs });
      }
    }
  }

  /** The times in which a process with this pid was seen to be stopped. */
  stopsOf(pid: number): readonly Stop[] {
    return this.#stops.get(pid) ?? [];
  }

  /** Returns undefined if the thread was not sampled. */
  of({ header }: KnownThread): SampledThread | undefined {
    const threads = this.#threads.get(`${header.pid} ${header.osThread ?? 0}`) ?? [];
    return threads[countBefore(threads.length, (at) => threads[at].endNs < header.startNs)];
  }
}
