// The parts of a time in which its thread was not on a CPU.

import type { Nanoseconds } from '../units.ts';

/** A part is absent if it is zero or was not measured. */
export interface OffCpu {
  readonly cpuWaitNs?: Nanoseconds;
  /** Asleep in a synchronous call. */
  readonly blockedNs?: Nanoseconds;
  /** One of the two, but it is unknown which. */
  readonly offCpuNs?: Nanoseconds;
}

export interface Timed extends OffCpu {
  readonly ns: Nanoseconds;
}

/** Returns the sum of the times, and those of their parts. */
export function sumOfTimes(times: readonly Timed[]): Timed {
  let [ns, cpuWaitNs, blockedNs, offCpuNs] = [0, 0, 0, 0];
  for (const each of times) {
    ns += each.ns;
    cpuWaitNs += each.cpuWaitNs ?? 0;
    blockedNs += each.blockedNs ?? 0;
    offCpuNs += each.offCpuNs ?? 0;
  }
  return { ns, ...nonzeroParts(cpuWaitNs, blockedNs, offCpuNs) };
}

export function nonzeroParts(cpuWaitNs: Nanoseconds, blockedNs: Nanoseconds, offCpuNs: Nanoseconds): OffCpu {
  return { ...(cpuWaitNs > 0 && { cpuWaitNs }), ...(blockedNs > 0 && { blockedNs }), ...(offCpuNs > 0 && { offCpuNs }) };
}

export function totalTime(times: readonly Timed[]): Nanoseconds {
  return times.reduce((sum, { ns }) => sum + ns, 0);
}
