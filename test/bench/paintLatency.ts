// How long events and zooms have waited for their paint, including those that never got one.

import { waitFor } from '../support/vscode/waitFor.ts';

/**
 * Returns the time until each millisecond of the run was painted, except for the first second, in ascending order.
 * What was never painted has waited until `watchedMs`. All times count from the start of the run.
 */
export function latenciesOf(
  paints: readonly (readonly [shownMs: number, atMs: number])[],
  durationMs: number,
  watchedMs: number,
): readonly number[] {
  const latencies: number[] = [];
  let next = 0;
  for (let eventMs = 1000; eventMs < durationMs; eventMs++) {
    while (next < paints.length && paints[next][0] < eventMs) next++;
    latencies.push((paints[next]?.[1] ?? watchedMs) - eventMs);
  }
  return latencies.sort((one, other) => one - other);
}

/** A measure `timeline sharp` of the page. */
export type SharpPaint = Pick<PerformanceEntry, 'startTime' | 'duration'>;

/** Returns how long the zoom at or after `sinceMs` took to become sharp. @throws Error if it does not */
export function timeUntilSharp(readPaints: () => Promise<readonly SharpPaint[]>, sinceMs: number, timeoutMs = 30_000): Promise<number> {
  return waitFor(async () => (await readPaints()).find(({ startTime }) => startTime >= sinceMs)?.duration, 'a sharp zoom', timeoutMs);
}
