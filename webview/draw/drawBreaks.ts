// Draws the breaks in the time axis, at which the program stood still in the debugger.

import type { Theme } from '../theme/theme.ts';

const slant = 2;
const gapWidth = 3;
/** Closer breaks, as after a step, share a symbol. */
const minDistance = 7;

/** Two slanted lines with a gap between them. `xs`: ascending. */
export function drawBreaks(ctx: CanvasRenderingContext2D, xs: readonly number[], top: number, bottom: number, theme: Theme): void {
  const stroke = (x: number, width: number, color: string): void => {
    ctx.beginPath();
    ctx.moveTo(x + slant, top);
    ctx.lineTo(x - slant, bottom);
    ctx.lineWidth = width;
    ctx.strokeStyle = color;
    ctx.stroke();
  };
  let lastX = -Infinity;
  for (const x of xs) {
    if (x - lastX < minDistance) continue;
    lastX = x;
    stroke(x, gapWidth + 2, theme.foreground);
    stroke(x, gapWidth, theme.background);
  }
}
