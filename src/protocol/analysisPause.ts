// How often to repeat work on a live trace that covers everything recorded so far.

/** Short enough to report a deadlock within 2 s. */
const minPauseMs = 400;
const maxPauseMs = 60_000;
const pauseFactor = 10;

/**
 * Returns a function that estimates the cost of repeated work from its last duration. One slow round says nothing: its code may have run
 * for the first time, or the machine was busy.
 */
export function createCostEstimate(): (durationMs: number) => number {
  let beforeMs = 0;
  return (durationMs) => {
    const costMs = Math.min(beforeMs, durationMs);
    beforeMs = durationMs;
    return costMs;
  };
}

/** The minimum time until the next analysis. */
export function pauseAfterAnalysis(costMs: number): number {
  return Math.min(maxPauseMs, Math.max(minPauseMs, pauseFactor * costMs));
}
