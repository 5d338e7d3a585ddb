// What a merged trace stores about its machines, and how a recorded time becomes a time of the trace.

import { countBefore } from '../columns/binarySearch.ts';

/** More machines make vector clocks too large, and the search for their clocks slow. */
export const maxMergedRuns = 1000;

export interface MergedMachine {
  /** Its host name, with a number if several have the same. */
  readonly name: string;
  /** The machine to whose clock messages tie this one. If that is the machine itself, and not the first, it is placed by wall clock. */
  readonly anchor: number;
  /** Number of its messages with other machines. */
  readonly messages: number;
  /** At least one point, in order. Between two points the mapping is linear; outside of them both clocks have the same rate. */
  readonly clock: readonly ClockPoint[];
}

/** `errorNs`: until the next point, the time on the clock of the anchor differs at most this much from the mapped one. */
export type ClockPoint = readonly [machineNs: number, traceNs: number, errorNs: number];

/** Returns a function from recorded times of a run to times of the trace, which keeps their order. O(1) for times in order. */
export function createMapping(clock: readonly ClockPoint[], offsetNs: number): (recordedNs: number) => number {
  let [fromNs, toNs, baseNs, startNs, rate] = [0, 0, 0, 0, 1];
  return (recordedNs) => {
    const machineNs = recordedNs + offsetNs;
    if (!(machineNs >= fromNs && machineNs < toNs)) {
      const after = countBefore(clock.length, (at) => clock[at]![0] <= machineNs);
      const [previous, next] = [clock[after - 1], clock[after]];
      [fromNs, toNs] = [previous?.[0] ?? -Infinity, next?.[0] ?? Infinity];
      [baseNs, startNs] = previous ?? next!;
      rate = previous === undefined || next === undefined ? 1 : (next[1] - previous[1]) / (toNs - fromNs);
    }
    return Math.max(0, startNs + Math.round((machineNs - baseNs) * rate));
  };
}

/** By how much a time of the trace on this machine can differ from that of its anchor. */
export function clockErrorAt({ clock }: MergedMachine, traceNs: number): number {
  return clock[Math.max(0, countBefore(clock.length, (at) => clock[at]![1] <= traceNs) - 1)]![2];
}
