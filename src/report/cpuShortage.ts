// Says that a run has lacked CPUs, and why.

import { cpuShortageOf } from '../analysis/account/cpuShortage.ts';
import { timeByState } from '../analysis/account/threadStates.ts';
import { threadName } from '../analysis/threadNames.ts';
import { sumOfTimes, type Timed } from '../model/trace/offCpu.ts';
import type { Trace } from '../model/trace/trace.ts';
import { formatCount, formatDuration } from '../text/format.ts';
import { t } from '../text/translate.ts';

/** Less does not explain the duration of a run. Starting a few threads at once takes less than the time. */
const [minShare, minNs] = [1 / 3, 500e6];

/** Continues the duration of a run. Null unless much of its critical path has waited for a CPU, and the program itself has caused that. */
export function describeOwnShortage(trace: Trace, parts: readonly Timed[]): string | null {
  const { ns, cpuWaitNs = 0 } = sumOfTimes(parts);
  if (!isShortOfCpus(cpuWaitNs, ns)) return null;
  const { cause } = cpuShortageOf(trace);
  if (cause !== 'threads' && cause !== 'quota') return null;
  return t('of which {0} went into waiting for a CPU: {1}', formatDuration(cpuWaitNs), describeCauseOfShortage(trace));
}

/** A note on the JavaScript thread that waited longest for a CPU. Undefined if that was short, or if `headline` has its cause. */
export function describeCpuWait(trace: Trace, headline: string): string | undefined {
  // An endless loop would not end on an idle machine either.
  if (trace.header.endlessStalls?.length) return undefined;
  const waits = trace.threads.map((_, thread) => timeByState(trace, thread, 0, Infinity).cpuWait);
  const ns = waits.reduce((most, each) => Math.max(most, each), 0);
  const cause = isShortOfCpus(ns, trace.header.durationNs) ? describeCauseOfShortage(trace) : undefined;
  if (cause === undefined || headline.includes(cause)) return undefined;
  return t('{0} waited {1} for a CPU: {2}.', threadName(trace, waits.indexOf(ns)), formatDuration(ns), cause);
}

function isShortOfCpus(cpuWaitNs: number, ns: number): boolean {
  return cpuWaitNs >= Math.max(minNs, ns * minShare);
}

function describeCauseOfShortage(trace: Trace): string {
  // The CPUs of one machine say nothing about another.
  if (trace.header.merged !== undefined) return t('a machine had too few CPUs');
  const { cause, threads, cpus } = cpuShortageOf(trace);
  const cores = formatCount(Math.ceil(cpus));
  if (cause === 'host') return t('the host of its virtual machine was busy');
  if (cause === 'quota') return t('the CPU quota of its container ({0}) was used up', String(Number(cpus.toFixed(2))));
  // `threads` includes those of V8 and libuv, so it would contradict the number of threads in the header.
  if (cause === 'threads') return t('its threads needed more CPUs, and had to share {0}', cores);
  return threads <= cpus ? t('the machine was busy') : t('its threads needed more CPUs, and had to share {0} with other programs', cores);
}
