// Layout of pills, which show the message count of dense bundles. Bundles whose pills would overlap share one.

import type { Tile } from '../../src/layout/geometry.ts';
import { formatCount } from '../../src/text/format.ts';
import { type ArrowEnds, arrowEnds, isOnScreen, staysInRow } from './arrowEnds.ts';
import type { Scale } from './scale.ts';

export interface Pill {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly count: number;
  /** Indexes into the tile's arrows. */
  readonly arrows: readonly number[];
}

export const pillHeight = 18;
/** Bundles that are farther apart, in CSS pixels, get separate pills. */
const maxSharedWidth = 90;
/** CSS pixels at the end of an arrow that its pill must not cover. */
const uncoveredLength = 9;

interface Bundle {
  readonly x: number;
  readonly y: number;
  readonly arrow: number;
  readonly ends: ArrowEnds;
}

/** The visible pills, from left to right. O(n log n) in the number of bundles. */
export function placePills(tile: Tile, scale: Scale): readonly Pill[] {
  const pills: Pill[] = [];
  let group: Bundle[] = [];
  const close = (): void => {
    if (group.length > 0) pills.push(pillOf(group, tile));
    group = [];
  };
  for (const bundle of visibleBundles(tile, scale)) {
    const first = group[0];
    const last = group.at(-1);
    const shares =
      first !== undefined &&
      last !== undefined &&
      Math.abs(bundle.y - first.y) < pillHeight &&
      bundle.x - first.x <= maxSharedWidth &&
      bundle.x - last.x < widthFor(tile.arrows.count[bundle.arrow]);
    if (!shares) close();
    group.push(bundle);
  }
  close();
  return pills.sort((a, b) => a.x - b.x);
}

/** The visible bundles, sorted by bands of a pill's height, and from left to right within a band. */
function visibleBundles(tile: Tile, scale: Scale): Bundle[] {
  const bundles: Bundle[] = [];
  for (let arrow = 0; arrow < tile.arrows.count.length; arrow++) {
    if (tile.arrows.count[arrow] < 2) continue;
    const ends = arrowEnds(tile, arrow, scale);
    if (isOnScreen(ends, scale)) bundles.push({ x: (ends.x0 + ends.x1) / 2, y: (ends.y0 + ends.y1) / 2, arrow, ends });
  }
  // Relative to the first row instead of the screen, so that scrolling does not regroup bundles.
  const band = ({ y }: Bundle): number => Math.floor((y + scale.scrollTop) / pillHeight);
  return bundles.sort((a, b) => band(a) - band(b) || a.x - b.x);
}

function pillOf(group: readonly Bundle[], tile: Tile): Pill {
  const count = group.reduce((sum, { arrow }) => sum + tile.arrows.count[arrow], 0);
  const width = widthFor(count);
  const middle = (group[0].x + group[group.length - 1].x) / 2;
  // Arrows within a row can be shorter than their pill, which would hide them completely.
  const maxRight = Math.max(...group.map(({ ends }) => (staysInRow(ends) ? ends.x1 - uncoveredLength : Infinity)));
  return {
    x: Math.min(middle, maxRight - width / 2),
    y: group.reduce((sum, { y }) => sum + y, 0) / group.length,
    width,
    count,
    arrows: group.map(({ arrow }) => arrow),
  };
}

function widthFor(count: number): number {
  return 20 + formatCount(count).length * 6.6;
}

/** The pill at a point, or null. */
export function pillAt(pills: readonly Pill[], x: number, y: number): Pill | null {
  return pills.findLast((pill) => Math.abs(pill.x - x) <= pill.width / 2 && Math.abs(pill.y - y) <= pillHeight / 2) ?? null;
}

/** The time range and the rows of the messages of a pill. */
export function extentOf(
  pill: Pill,
  tile: Tile,
): { readonly fromNs: number; readonly toNs: number; readonly firstRow: number; readonly endRow: number } {
  const { from, to, fromRow, toRow } = tile.arrows;
  const times = pill.arrows.flatMap((arrow) => [from[arrow], to[arrow]]);
  const rows = pill.arrows.flatMap((arrow) => [fromRow[arrow], toRow[arrow]]).filter((row) => row >= 0);
  return {
    fromNs: tile.originNs + Math.min(...times),
    toNs: tile.originNs + Math.max(...times),
    firstRow: Math.min(...rows),
    endRow: Math.max(...rows) + 1,
  };
}
