// Draws message arrows: from send to receive, as a stub if one side is unknown, and as a pill with a count for a dense bundle.

import type { Tile } from '../../src/layout/geometry.ts';
import { formatCount } from '../../src/text/format.ts';
import type { Theme } from '../theme/theme.ts';
import { type ArrowEnds, arrowEnds, bendOf, isOnScreen, staysInRow } from './arrowEnds.ts';
import { type Pill, pillHeight, placePills } from './pills.ts';
import type { Scale } from './scale.ts';

export interface ArrowChoice {
  /** Messages to highlight. */
  readonly accented: ReadonlySet<number>;
}

export function drawArrows(ctx: CanvasRenderingContext2D, tile: Tile, scale: Scale, theme: Theme, choice: ArrowChoice): void {
  const { count, message, fromRow, toRow } = tile.arrows;
  const accented: number[] = [];
  ctx.lineWidth = 1;
  ctx.strokeStyle = theme.arrow;
  ctx.fillStyle = theme.arrow;
  for (let i = 0; i < count.length; i++) {
    const ends = arrowEnds(tile, i, scale);
    if (!isOnScreen(ends, scale)) continue;
    if (count[i] > 1 && !staysInRow(ends)) drawBundle(ctx, ends);
    else if (count[i] === 1 && choice.accented.has(message[i])) accented.push(i);
    else drawArrow(ctx, ends, fromRow[i] < 0 || toRow[i] < 0);
  }
  for (const pill of placePills(tile, scale))
    drawPill(
      ctx,
      pill,
      theme,
      pill.arrows.some((arrow) => choice.accented.has(message[arrow])),
    );
  ctx.lineWidth = 2;
  ctx.strokeStyle = theme.accent;
  ctx.fillStyle = theme.accent;
  for (const i of accented) drawArrow(ctx, arrowEnds(tile, i, scale), fromRow[i] < 0 || toRow[i] < 0);
}

function drawArrow(ctx: CanvasRenderingContext2D, ends: ArrowEnds, stub: boolean): void {
  const { x0, y0, x1, y1 } = ends;
  // The curve starts and ends horizontally, so that arrows from the same point stay distinguishable.
  const bend = bendOf(ends);
  if (stub) ctx.setLineDash([3, 2]);
  ctx.beginPath();
  ctx.moveTo(x0, y0);
  ctx.bezierCurveTo(x0 + bend, y0, x1 - bend, y1, x1 - 5, y1);
  ctx.stroke();
  if (stub) ctx.setLineDash([]);
  ctx.beginPath();
  ctx.moveTo(x1, y1);
  ctx.lineTo(x1 - 7, y1 - 3.5);
  ctx.lineTo(x1 - 7, y1 + 3.5);
  ctx.fill();
}

/** A bundle between rows has no arrow head, because the messages of a bundle end at different points. */
function drawBundle(ctx: CanvasRenderingContext2D, { x0, y0, x1, y1 }: ArrowEnds): void {
  const y = (y0 + y1) / 2;
  ctx.beginPath();
  ctx.moveTo(x0, y0);
  ctx.bezierCurveTo(x0, y, x1, y, x1, y1);
  ctx.stroke();
}

function drawPill(ctx: CanvasRenderingContext2D, pill: Pill, theme: Theme, accented: boolean): void {
  ctx.lineWidth = accented ? 2 : 1;
  ctx.strokeStyle = accented ? theme.accent : theme.foreground;
  ctx.fillStyle = theme.card;
  ctx.beginPath();
  ctx.roundRect(pill.x - pill.width / 2, pill.y - pillHeight / 2, pill.width, pillHeight, pillHeight / 2);
  ctx.fill();
  ctx.stroke();
  ctx.fillStyle = theme.foreground;
  ctx.font = `11px ${theme.font}`;
  ctx.textBaseline = 'middle';
  ctx.textAlign = 'center';
  ctx.fillText(`×${formatCount(pill.count)}`, pill.x, pill.y + 0.5);
  ctx.textAlign = 'left';
}
