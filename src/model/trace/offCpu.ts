// The parts of a time in which its thread was not on a CPU.

import type { Nanoseconds } from '../units.ts';

/** A part is absent if it is zero or was not measured. */
export interface OffCpu {
  readonly cpuWaitNs?: Nanoseconds;
  /** Asleep in a synchronous call. */
  readonly blockedNs?: Nanoseconds;
}

export interface Timed extends OffCpu {
  readonly ns: Nanoseconds;
}

/** Returns the sum of the times, and those of their parts. */
export function sumOfTimes(times: readonly Timed[]): Timed {
  let [ns, cpuWaitNs, blockedNs] = [0, 0, 0];
  for (const each of times) {
    ns += each.ns;
    cpuWaitNs += each.cpuWaitNs ?? 0;
    blockedNs += each.blockedNs ?? 0;
  }
  return { ns, ...(cpuWaitNs > 0 && { cpuWaitNs }), ...(blockedNs > 0 && { blockedNs }) };
}
