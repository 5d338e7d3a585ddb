// Marks the moment at which the caller of a lane gave up, and underlines the time for which its work went on.

import type { Theme } from '../../theme/theme.ts';
import { barHeightOf, barTopOf, type Scale, visibleRowRange, xOf } from '../scale.ts';

const thickness = 2;
/** How far the mark stands out from the bar. */
const overhang = 2;

export function drawGiveUps(ctx: CanvasRenderingContext2D, scale: Scale, theme: Theme): void {
  const { first, end } = visibleRowRange(scale);
  ctx.fillStyle = theme.warning;
  for (let row = first; row < end; row++) {
    const { gaveUp } = scale.rows[row];
    if (gaveUp === undefined) continue;
    const left = Math.max(-thickness, Math.round(xOf(scale, gaveUp.fromNs)));
    const right = Math.min(scale.width, Math.round(xOf(scale, gaveUp.toNs)));
    if (right < left) continue;
    const top = barTopOf(scale, row);
    const height = barHeightOf(scale, row);
    ctx.fillRect(left, top - overhang, thickness, height + 2 * overhang);
    ctx.fillRect(left, top + height, right - left, thickness);
  }
}
