// Tags: short texts in the gaps between strips, on a background that hides the lines behind them.

import type { Theme } from '../../theme/theme.ts';
import type { Scale } from '../scale.ts';
import { textWidth } from '../text.ts';

export interface Tag {
  readonly text: string;
  readonly left: number;
  readonly top: number;
  readonly width: number;
}

export const tagHeight = 13;
export const tagPadding = 3;

export function tagFont(theme: Theme): string {
  return `11px ${theme.font}`;
}

export function tagWidth(ctx: CanvasRenderingContext2D, text: string): number {
  return textWidth(ctx, text) + 2 * tagPadding;
}

/** Whether the tag is completely on screen and covers no other one. */
export function fitsAmong({ left, top, width }: Tag, others: readonly Tag[], scale: Scale): boolean {
  const isOnScreen = left >= 0 && left + width <= scale.width && top >= 0 && top + tagHeight <= scale.height;
  const covers = (other: Tag): boolean =>
    Math.abs(other.top - top) < tagHeight && other.left < left + width && left < other.left + other.width;
  return isOnScreen && !others.some(covers);
}

export function drawTag(ctx: CanvasRenderingContext2D, { text, left, top, width }: Tag, color: string, theme: Theme): void {
  ctx.fillStyle = theme.background;
  ctx.fillRect(left, top, width, tagHeight);
  ctx.fillStyle = color;
  ctx.textBaseline = 'middle';
  ctx.fillText(text, left + tagPadding, top + tagHeight / 2 + 0.5);
}
