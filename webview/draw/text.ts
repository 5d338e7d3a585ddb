// Fonts and widths of texts on a canvas. Widths are cached, because measuring takes a tenth of a frame.

import { startOfText } from '../../src/text/startOfText.ts';

const maxWidths = 5_000;
/** By font, then by text. */
const widthsByFont = new Map<string, Map<string, number>>();
/** Those of the font that was set last. */
let widths = new Map<string, number>();

/** To be called before {@link textWidth} and {@link fitText}, with no other font set in between. */
export function setFont(ctx: CanvasRenderingContext2D, font: string): void {
  ctx.font = font;
  widths = widthsByFont.get(font) ?? new Map();
  widthsByFont.set(font, widths);
}

export function textWidth(ctx: CanvasRenderingContext2D, text: string): number {
  let width = widths.get(text);
  if (width === undefined) {
    width = ctx.measureText(text).width;
    if (widths.size > maxWidths) widths.clear();
    widths.set(text, width);
  }
  return width;
}

/** Truncates the text with an ellipsis to fit. Returns an empty string if fewer than three letters fit. */
export function fitText(ctx: CanvasRenderingContext2D, text: string, width: number): string {
  const full = textWidth(ctx, text);
  if (full <= width) return text;
  // Estimated from the average letter width, which is much faster than measuring every possible length.
  const letters = Math.floor(((width - 8) / full) * text.length);
  const start = startOfText(text, letters).trimEnd();
  return start.length < 3 ? '' : `${start}…`;
}
