// Where the flags of findings are placed.

import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { flagSize, placeFlags } from '../../../../webview/draw/placeFlags.ts';

const rows = Array.from({ length: 20 }, (_, key) => ({ key, kind: 'tasks' as const, y: key * 16, height: 16, barTop: 2, barHeight: 12 }));
const scale = { fromNs: 0, nsPerPixel: 1, width: 200, height: 100, scrollTop: 0, rows };

it('flags never overlap, and the first three always have room', async () => {
  const anyFlag = fc.tuple(fc.nat(200), fc.nat(4)).map(([atNs, key]) => ({ fromNs: atNs, toNs: atNs, rowKeys: [key] }));
  await fc.assert(
    fc.property(fc.array(anyFlag, { size: 'medium' }), (flags) => {
      const places = placeFlags(flags, rows, scale);
      expect(places.slice(0, 3)).not.toContain(null);
      const shown = places.filter((place) => place !== null);
      expect(shown.filter((a) => shown.some((b) => a !== b && Math.hypot(a.x - b.x, a.y - b.y) < flagSize))).toEqual([]);
    }),
  );
});

it('a flag is on its first visible row, and hidden if its time is out of sight', () => {
  const flags = [50, 300].map((fromNs) => ({ fromNs, toNs: 400, rowKeys: [15, 2, 0] }));
  expect(placeFlags(flags, rows, scale)).toEqual([{ x: 50, y: 40, top: 34, left: 50, right: 200 }, null]);
});

it('a flag takes the nearest place at which it covers no text of its row', () => {
  const texts = [10, 70].map((x) => ({ x, y: 35, width: 50, height: 11 }));
  const flags = [2, 4].map((key) => ({ fromNs: 50, toNs: 200, rowKeys: [key] }));
  expect(placeFlags(flags, rows, scale, texts).map(({ x }) => x)).toEqual([134, 50]);
});
