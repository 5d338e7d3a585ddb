// Labels with the number of messages in a bundle of arrows.

import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { Tile } from '../../../../src/layout/geometry.ts';
import { drawArrows } from '../../../../webview/draw/drawArrows.ts';
import { extentOf, pillAt, pillHeight, placePills } from '../../../../webview/draw/pills.ts';
import type { Scale } from '../../../../webview/draw/scale.ts';
import type { Theme } from '../../../../webview/theme/theme.ts';

const scale: Scale = {
  fromNs: 0,
  nsPerPixel: 1,
  width: 1000,
  height: 600,
  scrollTop: 0,
  rows: Array.from({ length: 40 }, (_, row) => ({ y: row * 28, height: 28, barTop: 5, barHeight: 18 })),
};

interface Bundle {
  readonly from: number;
  readonly to: number;
  readonly fromRow: number;
  readonly toRow: number;
  readonly count: number;
}

function tileOf(bundles: readonly Bundle[]): Tile {
  const arrows: Tile['arrows'] = {
    from: Float32Array.from(bundles, ({ from }) => from),
    fromRow: Int32Array.from(bundles, ({ fromRow }) => fromRow),
    to: Float32Array.from(bundles, ({ to }) => to),
    toRow: Int32Array.from(bundles, ({ toRow }) => toRow),
    count: Uint32Array.from(bundles, ({ count }) => count),
    message: Uint32Array.from(bundles, (_, i) => i),
  };
  return { originNs: 0, arrows } as unknown as Tile;
}

const bundle = fc.record({
  from: fc.integer({ min: 0, max: 999 }),
  to: fc.integer({ min: 0, max: 999 }),
  fromRow: fc.integer({ min: 0, max: 20 }),
  toRow: fc.integer({ min: 0, max: 20 }),
  count: fc.integer({ min: 1, max: 5000 }),
});

describe('placePills', () => {
  it('property: shows the total number of the bundled messages on screen', () => {
    fc.assert(
      fc.property(fc.array(bundle), (bundles) => {
        const onScreen = bundles.filter(({ count, fromRow, toRow }) => count > 1 && Math.min(fromRow, toRow) * 28 + 14 <= 600);
        const sum = placePills(tileOf(bundles), scale).reduce((total, { count }) => total + count, 0);
        expect(sum).toBe(onScreen.reduce((total, { count }) => total + count, 0));
      }),
    );
  });

  it('merges labels that would overlap', () => {
    const near = (from: number, count: number): Bundle => ({ from, to: from, fromRow: 0, toRow: 4, count });
    const pills = placePills(tileOf([near(100, 5), near(110, 7), near(400, 9), near(120, 1)]), scale);
    expect(pills.map(({ x, count }) => [x, count])).toEqual([
      [105, 12],
      [400, 9],
    ]);
  });

  it('returns labels that can be found by position, with the range that they cover', () => {
    const tile = tileOf([{ from: 100, to: 140, fromRow: 1, toRow: 5, count: 30 }]);
    const pills = placePills(tile, scale);
    const pill = pillAt(pills, 121, 3 * 28 + 14 + pillHeight / 2 - 1);
    expect(pill).toBe(pills[0]);
    expect(pillAt(pills, 121, 3 * 28 + 14 + pillHeight)).toBeNull();
    expect(extentOf(pills[0], tile)).toEqual({ fromNs: 100, toNs: 140, firstRow: 1, endRow: 6 });
  });
});

describe('drawArrows', () => {
  it.each([
    { name: 'within one row', fromRow: 2, toRow: 2 },
    { name: 'without a sender', fromRow: -1, toRow: 2 },
    { name: 'without a receiver', fromRow: 2, toRow: -1 },
  ])('draws an arrow head next to the pill of a short bundle $name', ({ fromRow, toRow }) => {
    const tile = tileOf([{ from: 100, to: 100, fromRow, toRow, count: 30 }]);
    const headCorners: number[] = [];
    const ctx = new Proxy({}, { get: (_, method) => (x: number) => method === 'lineTo' && headCorners.push(x) });
    drawArrows(ctx as CanvasRenderingContext2D, tile, scale, {} as Theme, { accented: new Set() });
    const [pill] = placePills(tile, scale);
    const gap = Math.min(...headCorners) - (pill.x + pill.width / 2);
    expect(gap).toBeGreaterThanOrEqual(0);
    expect(gap).toBeLessThan(10);
  });
});
