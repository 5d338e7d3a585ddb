// The validated window of time and rows for which a tile is built.

import type { Nanoseconds } from '../../model/units.ts';

export interface TileWindow {
  readonly originNs: Nanoseconds;
  readonly fromNs: Nanoseconds;
  readonly toNs: Nanoseconds;
  /** Trace time of one pixel. */
  readonly stepNs: Nanoseconds;
  readonly firstRow: number;
  readonly endRow: number;
}

/**
 * Converts a time to an offset from the tile's origin.
 * Clamps it to one window width on each side, to keep Float32 and canvas coordinates precise.
 */
export function offsetIn(window: TileWindow, at: Nanoseconds): number {
  const width = window.toNs - window.fromNs;
  return Math.max(-width, Math.min(2 * width, at - window.originNs));
}
