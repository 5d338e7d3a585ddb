// What a picture of a diagram consists of, for the canvas and for SVG. Positions are in pixels.

import type { Extent } from './diagram.ts';

/** A color of the theme, or a strength of a hue. `text` is for words on its `fill`. */
export type Ink =
  | 'background'
  | 'foreground'
  | 'dim'
  | 'alarm'
  | 'warning'
  | 'accent'
  | { readonly hue: number; readonly strength: 'fill' | 'waiting' | 'idle' | 'text' };

/** A halo in the color of the background keeps a text readable on arrows. */
export function needsHalo(ink: Ink): boolean {
  return typeof ink === 'string' || ink.strength !== 'text';
}

/** The lengths of a stroke and of a gap. */
export const dashes = { solid: [], dashed: [5, 3], dotted: [1.5, 3] } as const;
type Dash = keyof typeof dashes;

export type Shape =
  /** `points`: x and y of each. */
  | { readonly kind: 'line'; readonly points: readonly number[]; readonly ink: Ink; readonly width: number; readonly dash?: Dash }
  | { readonly kind: 'polygon'; readonly points: readonly number[]; readonly ink: Ink }
  | { readonly kind: 'circle'; readonly x: number; readonly y: number; readonly radius: number; readonly fill: Ink; readonly ink: Ink }
  | ({ readonly kind: 'box'; readonly ink: Ink; readonly style: 'filled' | 'tinted' | 'hatched' | 'dashed' } & Box)
  /** `x` is its left end, and `y` its middle. */
  | { readonly kind: 'text'; readonly x: number; readonly y: number; readonly text: string; readonly ink: Ink; readonly isBold?: boolean };

/** What a shape means. The legend has an entry for each. */
export type Sign =
  | ('line' | 'band' | 'downBand' | 'pause' | 'partition' | 'healed' | 'silence' | 'finalSilence' | 'fold' | 'density')
  | ('message' | 'reply' | 'lost' | 'pending' | 'inDoubt' | 'life' | 'indirect')
  | ('event' | 'state' | 'mark' | 'lineEnd' | 'down' | 'up' | 'clock' | 'lamport')
  | ('selected' | 'concurrent' | 'unknownOrder' | 'after' | 'cut' | 'violation' | 'possibleViolation');

/** Only a label explains itself. A diagram draws no other shape without a sign. */
export type SignedShape = (Shape & { readonly sign: Sign }) | (Shape & { readonly kind: 'text'; readonly sign?: undefined });

export function signed(sign: Sign, ...shapes: readonly Shape[]): readonly SignedShape[] {
  return shapes.map((shape) => ({ ...shape, sign }));
}

export interface Box {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

/** The range from `fromX` to `toX` is drawn from `left` to `width`. */
export interface Frame extends Extent {
  readonly left: number;
  readonly width: number;
  readonly rowHeight: number;
  readonly rows: number;
  /** The number of entries of the clock below each event. Absent or 0 if there is none. */
  readonly clockLength?: number;
}

export const fontSize = 11;
/** Above the first row, for times, and below the last one, for the counts of folds. */
export const margins = { top: 24, bottom: 32 } as const;
export const minRowHeight = 34;
/** In logical time, until the user zooms. */
export const columnWidth = 20;

export function pixelOf({ fromX, toX, left, width }: Frame, x: number): number {
  return left + ((x - fromX) / (toX - fromX)) * (width - left);
}

export function middleOf({ rowHeight }: Frame, row: number): number {
  return margins.top + (row + 0.5) * rowHeight;
}

/** A clock is a column with a number for each row. `top`: from the middle of its own row. */
export const clockSizes = { top: 12, entry: 11 } as const;

/** The least height of a row that has its clocks, and the labels of the next row below them. */
export function clockRowHeight(clockLength: number): number {
  // One number leaves room for labels beside it.
  const labelHeight = clockLength === 1 ? 24 : 38;
  return clockSizes.top + clockLength * clockSizes.entry + labelHeight;
}

/** The clocks of the last row reach beyond its half. */
export function bottomOf({ rows, rowHeight, clockLength }: Frame): number {
  const overhang = clockLength ? clockSizes.top + clockLength * clockSizes.entry + 2 - rowHeight / 2 : 0;
  return margins.top + rows * rowHeight + Math.max(0, overhang);
}

export function heightOf(frame: Frame): number {
  return bottomOf(frame) + margins.bottom;
}

/** An estimate, because an export has no fonts to measure. */
export function textWidth(text: string): number {
  return text.length * fontSize * 0.6;
}

export function cutToWidth(text: string, width: number): string {
  const length = Math.floor(width / textWidth(' '));
  return text.length <= length ? text : length < 4 ? '' : `${text.slice(0, length - 1)}…`;
}

/** For names that differ at their ends. */
export function cutInMiddle(text: string, width: number): string {
  const cut = cutToWidth(text, width);
  const tail = Math.floor(cut.length / 2);
  return cut === text || cut === '' ? cut : `${text.slice(0, cut.length - tail - 1)}…${text.slice(-tail)}`;
}

/** The room for the names of the nodes. */
export function labelWidth(nodes: readonly string[], width: number): number {
  return Math.min(Math.max(56, ...nodes.map((name) => textWidth(name) * 1.1 + 20)), Math.max(80, width * 0.22));
}

/** Ends just outside of the frame, because a canvas can't draw huge shapes. */
export function boxOf(frame: Frame, { fromX, toX }: Extent, y: number, height: number): Box {
  const [x, end] = [Math.max(frame.left - 2, pixelOf(frame, fromX)), Math.min(frame.width + 2, pixelOf(frame, toX))];
  return { x, y, width: Math.max(1, end - x), height };
}
