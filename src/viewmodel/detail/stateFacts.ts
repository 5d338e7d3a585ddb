// The states of a thread within a time, as facts of its details.

import { isCpuWaitMeasured, type ThreadState, threadStates, timeByState } from '../../analysis/account/threadStates.ts';
import { threadHas } from '../../analysis/coverage.ts';
import type { ThreadIndex } from '../../model/trace/indexes.ts';
import { runOf } from '../../model/trace/runs.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import type { Detail } from '../../protocol/timelineSource.ts';
import { minSampledNs } from '../../text/describeOffCpu.ts';
import { formatDuration, formatPercent } from '../../text/format.ts';
import { t, translatable } from '../../text/translate.ts';
import { fact } from './description.ts';

const labels: Readonly<Record<ThreadState, string>> = {
  running: translatable('running'),
  cpuWait: translatable('waiting for a CPU'),
  blocked: translatable('blocked in a call'),
  offCpu: translatable('not on a CPU'),
  stopped: translatable('stopped'),
  tracer: translatable('working for the tracer'),
  idle: translatable('idle'),
  unknown: translatable('not recorded'),
};
const minShare = 0.005;

/** One fact for each state of the thread's life. */
export function lifeFacts(trace: Trace, thread: ThreadIndex): Detail['facts'] {
  if (runOf(trace, thread).imported) return [];
  return sharesOf(trace, thread, 0, Infinity).map(({ label, ns, share, bound = '' }) =>
    fact(label, ns === null ? share : `${bound}${formatDuration(ns)} · ${share}`),
  );
}

/** One fact for all states. Empty if the range is too short for the samples. */
export function stateFacts(trace: Trace, thread: ThreadIndex, fromNs: Nanoseconds, toNs: Nanoseconds): Detail['facts'] {
  if (toNs - fromNs < minSampledNs || runOf(trace, thread).imported) return [];
  const texts = sharesOf(trace, thread, fromNs, toNs).map(({ label, ns, share }) =>
    ns === null ? `${label}: ${share}` : `${share} ${label}`,
  );
  return [fact(t('its thread'), texts.join(', '))];
}

interface StateShare {
  readonly label: string;
  /** Null if it was not measured. */
  readonly ns: Nanoseconds | null;
  readonly share: string;
  /** Without samples, level `watch` can miss short calls. */
  readonly bound?: '≥ ';
}

function sharesOf(trace: Trace, thread: ThreadIndex, fromNs: Nanoseconds, toNs: Nanoseconds): readonly StateShare[] {
  const times = timeByState(trace, thread, fromNs, toNs);
  const totalNs = threadStates.reduce((sum, state) => sum + times[state], 0);
  const isMeasured = times.unsampled <= totalNs / 2;
  return threadStates.flatMap((state): StateShare[] => {
    const [label, ns] = [t(labels[state]), times[state]];
    if (state === 'cpuWait' && !(isMeasured && isCpuWaitMeasured(trace, thread))) return [{ label, ns: null, share: t('not measured') }];
    const bound = state === 'running' && !isMeasured && !threadHas(trace, thread, 'level full') && { bound: '≥ ' as const };
    return ns > 0 && (state === 'running' || ns >= totalNs * minShare) ? [{ label, ns, share: formatPercent(ns / totalNs), ...bound }] : [];
  });
}
