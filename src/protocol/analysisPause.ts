// How often to request the findings of a live trace. Each analysis covers everything recorded so far.

/** Short enough to report a deadlock within 2 s. */
const minPauseMs = 400;
const maxPauseMs = 60_000;
const pauseFactor = 10;

/** The minimum time until the next analysis, after one that took `durationMs`. */
export function pauseAfterAnalysis(durationMs: number): number {
  return Math.min(maxPauseMs, Math.max(minPauseMs, pauseFactor * durationMs));
}
