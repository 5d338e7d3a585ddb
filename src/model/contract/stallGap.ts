// How soon after a stall a callback counts as delayed by it.

/** A callback that runs within this time after a stall was almost certainly due before. */
export function maxGapAfterStallNs(stallNs: number): number {
  return Math.max(1e6, stallNs / 50);
}
