// The durations that are long for a run. `shown`: by point, 0 if it is hidden.

import { type NodeGraph, pointCode } from '../../analysis/nodes/nodeGraph.ts';

/** Several times as long as a message usually takes. */
export function longFlightNs({ points: { count, kind, cause, timeNs } }: NodeGraph, shown: Uint8Array): number {
  const flights: number[] = [];
  for (let point = 0; point < count; point++)
    if (shown[point] > 0 && cause[point] >= 0 && kind[point] === pointCode.receive) flights.push(timeNs[point] - timeNs[cause[point]]);
  return 4 * Math.max(0, percentile(flights, 0.5));
}

function percentile(values: readonly number[], share: number): number {
  return new Float64Array(values).sort()[Math.floor((values.length - 1) * share)] ?? 0;
}

/** Much longer than almost all other times between two points, and a visible part of the run. */
export function shortestSilence({ points: { count, timeNs } }: NodeGraph, shown: Uint8Array): number {
  const gaps: number[] = [];
  let firstNs = Number.NaN;
  let lastNs = Number.NaN;
  for (let point = 0; point < count; point++) {
    if (shown[point] === 0) continue;
    if (timeNs[point] > lastNs) gaps.push(timeNs[point] - lastNs);
    if (!(timeNs[point] <= lastNs)) lastNs = timeNs[point];
    if (Number.isNaN(firstNs)) firstNs = lastNs;
  }
  return Math.max(5e6, Math.min(6 * percentile(gaps, 0.8), (lastNs - firstNs) / 5), (lastNs - firstNs) / 100);
}
