// Diagonal hatching as a canvas pattern, cached by theme and hue.

import type { Theme } from '../theme/theme.ts';

const patternsByTheme = new WeakMap<Theme, Map<number, CanvasPattern>>();
const step = 5;
const pixelsPerUnit = 2;

export function hatchOf(ctx: CanvasRenderingContext2D, theme: Theme, hue: number): CanvasPattern | string {
  const patterns = patternsByTheme.get(theme) ?? new Map<number, CanvasPattern>();
  patternsByTheme.set(theme, patterns);
  const known = patterns.get(hue);
  if (known !== undefined) return known;
  const pattern = makePattern(ctx, theme.hues[hue].fill);
  if (pattern === null) return theme.hues[hue].fill;
  patterns.set(hue, pattern);
  return pattern;
}

function makePattern(ctx: CanvasRenderingContext2D, color: string): CanvasPattern | null {
  const tile = document.createElement('canvas');
  tile.width = step * pixelsPerUnit;
  tile.height = step * pixelsPerUnit;
  const pen = tile.getContext('2d');
  if (pen === null) return null;
  pen.scale(pixelsPerUnit, pixelsPerUnit);
  pen.strokeStyle = color;
  pen.lineWidth = 1.4;
  pen.beginPath();
  // Three lines, so that the pattern continues across the edges of its tile.
  for (const shift of [-step, 0, step]) {
    pen.moveTo(shift - 1, step + 1);
    pen.lineTo(shift + step + 1, -1);
  }
  pen.stroke();
  const pattern = ctx.createPattern(tile, 'repeat');
  pattern?.setTransform(new DOMMatrix().scale(1 / pixelsPerUnit));
  return pattern;
}
