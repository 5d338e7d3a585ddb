// Diagonal hatching and dots as canvas patterns, cached by theme and hue.

import type { Theme } from '../theme/theme.ts';

/** `faintLines` are for large areas, beside which the fill must stand out. */
type Kind = 'lines' | 'faintLines' | 'dots';

const patternsByTheme = new WeakMap<Theme, Map<string, CanvasPattern>>();
const step = 5;
const pixelsPerUnit = 2;

export function hatchOf(ctx: CanvasRenderingContext2D, theme: Theme, hue: number, kind: Kind = 'lines'): CanvasPattern | string {
  const patterns = patternsByTheme.get(theme) ?? new Map<string, CanvasPattern>();
  patternsByTheme.set(theme, patterns);
  const known = patterns.get(kind + hue);
  if (known !== undefined) return known;
  const pattern = makePattern(ctx, theme.hues[hue].fill, kind);
  if (pattern === null) return theme.hues[hue].fill;
  patterns.set(kind + hue, pattern);
  return pattern;
}

function makePattern(ctx: CanvasRenderingContext2D, color: string, kind: Kind): CanvasPattern | null {
  const tile = document.createElement('canvas');
  tile.width = step * pixelsPerUnit;
  tile.height = step * pixelsPerUnit;
  const pen = tile.getContext('2d');
  if (pen === null) return null;
  pen.scale(pixelsPerUnit, pixelsPerUnit);
  pen.strokeStyle = color;
  pen.lineWidth = kind === 'faintLines' ? 0.6 : 1.4;
  pen.beginPath();
  // Three lines, so that the pattern continues across the edges of its tile.
  for (const shift of kind === 'dots' ? [] : [-step, 0, step]) {
    pen.moveTo(shift - 1, step + 1);
    pen.lineTo(shift + step + 1, -1);
  }
  if (kind === 'dots') pen.arc(step / 2, step / 2, 0.4, 0, 2 * Math.PI);
  pen.stroke();
  const pattern = ctx.createPattern(tile, 'repeat');
  pattern?.setTransform(new DOMMatrix().scale(1 / pixelsPerUnit));
  return pattern;
}
