// Makes a wide picture of few lanes narrower: its bars get higher, and hold their words on two lines.

import type { Row } from '../geometry.ts';

/** The sizes of a lane whose bars hold two lines. */
export const twoLineLane = { height: 30, barTop: 2, barHeight: 26 } as const;
export const lineHeight = 12;
/** About this much of a picture can be read in the panel of the editor on a laptop. */
const panelWidth = 780;
/** A break after a comma is preferred, if it is at most this many letters further from the middle. */
const commaReach = 3;

/** `width`: of the picture with one line in each bar. */
export function wantsTwoLines(rows: readonly Row[], width: number): boolean {
  return width > panelWidth && rows.every(({ kind, height }) => kind !== 'tasks' || height >= twoLineLane.height);
}

export function withHighBars(rows: readonly Row[]): readonly Row[] {
  const { barHeight } = twoLineLane;
  return rows.map((row) => (row.kind === 'tasks' ? { ...row, barHeight, barTop: (row.height - barHeight) / 2 } : row));
}

/** Breaks at the space that is nearest to the middle, but not between a name and its value, or a time and its unit. One word stays one line. */
export function breakInTwo(text: string): readonly string[] {
  const middle = (text.length - 1) / 2;
  const spaces = Array.from(text.matchAll(/(?<!:) (?!(?:[nµm]?s|min)\b)/g), ({ index }) => index);
  const costOf = (space: number): number => Math.abs(space - middle) - (text[space - 1] === ',' ? commaReach : 0);
  const [at] = spaces.sort((a, b) => costOf(a) - costOf(b));
  return at === undefined ? [text] : [text.slice(0, at), text.slice(at + 1)];
}
