// Finds the CPU samples that a thread has lost.

import type { ThreadIndex } from '../../model/trace/indexes.ts';
import { runOf } from '../../model/trace/runs.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { cpuSamplesOf } from '../time/cpuSamples.ts';
import { timeByState } from './threadStates.ts';

/** So few samples say nothing. */
const minLostNs = 10e6;

/** How long threads have run after their last recorded samples, because they were killed or still run. The longest first. */
export function findLostSamples(trace: Trace): readonly { readonly thread: ThreadIndex; readonly ns: Nanoseconds }[] {
  return Array.from(cpuSamplesOf(trace), ([thread, { untilNs, unreadNs }]) => {
    const { endNs, busySinceNs } = trace.threads[thread];
    const lastNs = endNs || runOf(trace, thread).durationNs;
    const silentNs = lastNs - Math.max(untilNs, busySinceNs ?? lastNs);
    return { thread, ns: unreadNs + (untilNs < lastNs ? Math.max(silentNs, timeByState(trace, thread, untilNs, lastNs).running) : 0) };
  })
    .filter(({ ns }) => ns >= minLostNs)
    .sort((a, b) => b.ns - a.ns);
}
