// Draws the background of the lanes: row separators and the time grid.

import type { Row } from '../../src/layout/geometry.ts';
import type { Theme } from '../theme/theme.ts';
import { type Scale, visibleRowRange, xOf, yOf } from './scale.ts';

export interface RowBackground {
  readonly rows: readonly Row[];
  /** Times of the vertical grid lines. */
  readonly grid: readonly number[];
}

export function drawRows(ctx: CanvasRenderingContext2D, background: RowBackground, scale: Scale, theme: Theme): void {
  ctx.fillStyle = theme.background;
  ctx.fillRect(0, 0, scale.width, scale.height);
  const { first, end } = visibleRowRange(scale);
  const last = Math.min(end, background.rows.length);
  ctx.fillStyle = theme.gridLine;
  for (const timeNs of background.grid) ctx.fillRect(Math.round(xOf(scale, timeNs)), 0, 1, scale.height);
  ctx.fillStyle = theme.rowLine;
  for (let row = first; row < last; row++) {
    const { kind, rowInGroup } = background.rows[row];
    if (kind !== 'thread' && rowInGroup === 0) ctx.fillRect(0, yOf(scale, row) - 1, scale.width, 1);
  }
}
