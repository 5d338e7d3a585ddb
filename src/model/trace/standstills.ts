// Standstills: the times in which a debugger held the whole program. They are no part of the time of a trace.
//
//   clock   ───────┤ paused ├─────┤ paused ├───
//   trace   ───────┼─────┼───

import { countBefore } from '../columns/binarySearch.ts';
import type { Nanoseconds } from '../units.ts';

export interface Standstill {
  /** Its place in the time of the trace, where it has no length. */
  readonly atNs: Nanoseconds;
  /** Its start and end by the clock of the program, which records use. */
  readonly clockFromNs: Nanoseconds;
  readonly clockToNs: Nanoseconds;
}

/** The time in the trace for a reading of the program's clock. Keeps the order of times, and NaN. O(log standstills). */
export function traceTime(standstills: readonly Standstill[], clockNs: Nanoseconds): Nanoseconds {
  const last = standstills[countBefore(standstills.length, (at) => standstills[at]!.clockFromNs <= clockNs) - 1];
  return last === undefined ? clockNs : last.atNs + Math.max(0, clockNs - last.clockToNs);
}

/** For how long the program stood still between two times of the trace, including both. O(standstills). */
export function stoodStillNs(standstills: readonly Standstill[], fromNs: Nanoseconds, toNs: Nanoseconds): Nanoseconds {
  return standstills.reduce((sum, each) => (each.atNs >= fromNs && each.atNs <= toNs ? sum + each.clockToNs - each.clockFromNs : sum), 0);
}
