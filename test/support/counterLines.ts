// Reads the system counters in the NDJSON export of a trace.

import type { Line } from '../e2e/support/runs.ts';

export interface Span {
  readonly startNs: number;
  readonly endNs: number;
}

export const always: Span = { startNs: 0, endNs: Number.POSITIVE_INFINITY };

/** Returns the mean of a lane's counter within a time range, weighted by time. Ignores times without samples. */
export function meanOf(lines: readonly Line[], lane: string, kind: string, within: Span = always): number {
  const ids = lines.filter((line) => line.type === 'lane' && line.name === lane).map((line) => line.id);
  let sum = 0;
  let time = 0;
  for (const line of lines) {
    if (line.type !== 'counter' || line.kind !== kind || !ids.includes(line.lane)) continue;
    const length = Math.min(within.endNs, line.endNs as number) - Math.max(within.startNs, line.startNs as number);
    if (length <= 0) continue;
    sum += (line.value as number) * length;
    time += length;
  }
  return sum / time;
}

export function maxOf(lines: readonly Line[], lane: string, kind: string): number {
  const ids = lines.filter((line) => line.type === 'lane' && line.name === lane).map((line) => line.id);
  return Math.max(0, ...lines.flatMap((line) => (line.kind === kind && ids.includes(line.lane) ? [line.value as number] : [])));
}
