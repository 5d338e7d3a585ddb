// Paints the shapes of a diagram or of steps on a canvas.

import { dashes, fontSize, type Ink, needsHalo, type Shape } from '../../src/layout/diagram/shapes.ts';
import { grayHue } from '../../src/layout/hue.ts';
import type { Theme } from '../theme/theme.ts';
import { hatchOf } from './hatch.ts';

export function paintShapes(ctx: CanvasRenderingContext2D, shapes: readonly Shape[], theme: Theme): void {
  const colorOf = (ink: Ink): string => (typeof ink === 'string' ? theme[ink] : theme.hues[ink.hue][ink.strength]);
  ctx.textBaseline = 'middle';
  ctx.lineJoin = 'round';
  for (const shape of shapes) {
    ctx.fillStyle = ctx.strokeStyle = colorOf(shape.ink);
    ctx.setLineDash(
      dashes[(shape.kind === 'line' && shape.dash) || (shape.kind === 'box' && shape.style === 'dashed' ? 'dashed' : 'solid')],
    );
    ctx.lineWidth = shape.kind === 'line' ? shape.width : shape.kind === 'circle' ? 1.4 : 1;
    ctx.beginPath();
    if (shape.kind === 'line' || shape.kind === 'polygon') {
      for (let at = 0; at < shape.points.length; at += 2) ctx.lineTo(shape.points[at], shape.points[at + 1]);
      if (shape.kind === 'line') ctx.stroke();
      else ctx.fill();
    } else if (shape.kind === 'circle') {
      ctx.arc(shape.x, shape.y, shape.radius, 0, 2 * Math.PI);
      ctx.fillStyle = colorOf(shape.fill);
      ctx.fill();
      ctx.stroke();
    } else if (shape.kind === 'box') paintBox(ctx, shape, theme);
    else paintText(ctx, shape, theme);
  }
}

function paintBox(ctx: CanvasRenderingContext2D, { x, y, width, height, style, ink }: Shape & { kind: 'box' }, theme: Theme): void {
  if (style === 'hatched') ctx.fillStyle = hatchOf(ctx, theme, typeof ink === 'string' ? grayHue : ink.hue);
  ctx.globalAlpha = style === 'tinted' ? 0.1 : 1;
  if (style !== 'dashed') ctx.fillRect(x, y, width, height);
  ctx.globalAlpha = 1;
  if (typeof ink !== 'string') ctx.strokeStyle = theme.outlined ? theme.hues[ink.hue].fill : theme.background;
  if (style === 'dashed' || typeof ink !== 'string') ctx.strokeRect(x, y, width, height);
}

function paintText(ctx: CanvasRenderingContext2D, { x, y, text, isBold, ink }: Shape & { kind: 'text' }, theme: Theme): void {
  ctx.font = `${isBold ? 600 : 400} ${fontSize}px ${theme.font}`;
  ctx.strokeStyle = theme.background;
  ctx.lineWidth = 3;
  if (needsHalo(ink)) ctx.strokeText(text, x, y);
  ctx.fillText(text, x, y);
}
