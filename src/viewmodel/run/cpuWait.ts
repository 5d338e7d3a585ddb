// Says when a busy machine explains much of a run's duration.

import { threadName } from '../../analysis/threadNames.ts';
import { findSeries, integralOf } from '../../analysis/time/counterTimes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { formatDuration } from '../../text/format.ts';
import { t } from '../../text/translate.ts';

const minShareOfRun = 1 / 3;

/** Names the JavaScript thread that waited longest for a CPU. O(samples). */
export function describeCpuWait(trace: Trace): string | undefined {
  // An endless loop would not end on an idle machine either.
  if (trace.header.endlessStalls?.length) return undefined;
  const { series } = trace.counters;
  const [longest] = findSeries(trace, [...series.keys()], 'runnable', (_, thread) => thread >= 0)
    .map((index) => ({ thread: series[index].thread, ns: integralOf(trace, index) }))
    .sort((a, b) => b.ns - a.ns);
  if (longest === undefined || longest.ns <= trace.header.durationNs * minShareOfRun) return undefined;
  return t('The machine was busy: {0} waited {1} for a CPU.', threadName(trace, longest.thread), formatDuration(longest.ns));
}
