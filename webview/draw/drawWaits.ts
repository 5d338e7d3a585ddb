// Draws waits: in the weakest strength of their hue while blocked, and hatched while ready but not running.

import type { Tile } from '../../src/layout/geometry.ts';
import type { Theme } from '../theme/theme.ts';
import { fillBars } from './fillBars.ts';
import { hatchOf } from './hatch.ts';
import type { Scale } from './scale.ts';

export function drawWaits(ctx: CanvasRenderingContext2D, tile: Tile, scale: Scale, theme: Theme): void {
  const { waits, originNs } = tile;
  fillBars(ctx, waits, originNs, scale, { styleOf: (hue) => theme.hues[hue].waiting });
  if (theme.outlined) fillBars(ctx, waits, originNs, scale, { styleOf: (hue) => theme.hues[hue].fill, height: 1 });
  // Almost every wait ends with a moment of being ready. A whole pixel for each would look like an overloaded thread.
  fillBars(ctx, waits, originNs, scale, { styleOf: (hue) => hatchOf(ctx, theme, hue), only: waits.ready, minNs: scale.nsPerPixel / 3 });
}
