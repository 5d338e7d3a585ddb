// Converts trace time and rows to CSS pixels in the lanes, and back.
//
//   time:  fromNs ──────────── fromNs + width × nsPerPixel      rows:  row r is at rows[r].y − scrollTop
//   x:     0 ───────────────── width

import { type Fold, foldTime, unfoldTime } from '../../src/layout/folds.ts';
import type { Row } from '../../src/layout/geometry.ts';
import type { StepPicture } from '../../src/layout/steps/stepPicture.ts';
import { countBefore } from '../../src/model/columns/binarySearch.ts';
import type { CssPixels, Nanoseconds } from '../../src/model/units.ts';

type RowBox = Pick<Row, 'y' | 'height' | 'barTop' | 'barHeight'> &
  Partial<Pick<Row, 'kind' | 'hue' | 'caption' | 'gaveUp' | 'item' | 'message'>>;

export interface Scale {
  readonly fromNs: Nanoseconds;
  readonly nsPerPixel: number;
  readonly width: CssPixels;
  readonly height: CssPixels;
  readonly scrollTop: CssPixels;
  readonly rows: readonly RowBox[];
  /** The upper edges of the pinned rows that stick to the top or bottom, where they cover other rows. */
  readonly stuck?: ReadonlyMap<number, CssPixels> | undefined;
  /** Set for swim-lanes. `nsPerPixel` holds outside of them. */
  readonly folds?: readonly Fold[] | undefined;
  /** Set in logical time, where it is drawn in place of a tile. */
  readonly picture?: StepPicture | undefined;
}

export function xOf({ folds, fromNs, nsPerPixel }: Scale, timeNs: Nanoseconds): CssPixels {
  return (folds === undefined ? timeNs - fromNs : foldTime(folds, timeNs) - foldTime(folds, fromNs)) / nsPerPixel;
}

export function timeAt({ folds = [], fromNs, nsPerPixel }: Scale, x: CssPixels): Nanoseconds {
  return unfoldTime(folds, foldTime(folds, fromNs) + x * nsPerPixel);
}

export function totalHeight(rows: readonly RowBox[]): CssPixels {
  const last = rows.at(-1);
  return last === undefined ? 0 : last.y + last.height;
}

/** Upper edge of a row; for a row that doesn't exist, the end of the list. */
export function yOf(scale: Scale, row: number): CssPixels {
  return scale.stuck?.get(row) ?? (scale.rows[row]?.y ?? totalHeight(scale.rows)) - scale.scrollTop;
}

export function heightOf(scale: Scale, row: number): CssPixels {
  return scale.rows[row]?.height ?? 0;
}

/** Upper edge of the part of a row that slices fill, such as the strip of a thread. */
export function barTopOf(scale: Scale, row: number): CssPixels {
  return yOf(scale, row) + (scale.rows[row]?.barTop ?? 0);
}

export function barHeightOf(scale: Scale, row: number): CssPixels {
  return scale.rows[row]?.barHeight ?? 0;
}

export function middleOf(scale: Scale, row: number): CssPixels {
  return barTopOf(scale, row) + barHeightOf(scale, row) / 2;
}

export function isRowVisible(scale: Scale, row: number): boolean {
  const top = yOf(scale, row);
  return top < scale.height && top + heightOf(scale, row) > 0;
}

/** Below the last row, the number of rows. */
export function rowAt({ rows, scrollTop, stuck }: Pick<Scale, 'rows' | 'scrollTop' | 'stuck'>, y: CssPixels): number {
  for (const [row, top] of stuck ?? []) if (y >= top && y < top + rows[row].height) return row;
  return countBefore(rows.length, (row) => rows[row].y + rows[row].height <= y + scrollTop);
}

/** The rows on screen, from `first` to before `end`, without the pinned rows that stick to an edge. */
export function visibleRowRange({ stuck: _, ...scale }: Scale): { readonly first: number; readonly end: number } {
  return { first: rowAt(scale, 0), end: Math.min(scale.rows.length, rowAt(scale, scale.height) + 1) };
}

/** Whether the row is a thread without room for a second line in its label, or for text between its strip and the next one. */
export function isSlim(row: RowBox | undefined): boolean {
  return row?.kind === 'thread' && row.height < 28;
}

export interface Point {
  readonly x: CssPixels;
  readonly y: CssPixels;
}
