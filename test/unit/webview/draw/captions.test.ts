// Where the names of arrows stand in the swim-lanes.

import fc from 'fast-check';
import { expect, it } from 'vitest';
import { drawCaptions } from '../../../../webview/draw/swimLanes/drawCaptions.ts';
import { messagePaths } from '../../../../webview/draw/threads/messagePaths.ts';
import { tagHeight } from '../../../../webview/draw/threads/tags.ts';
import { emptyTile, lines } from '../../../../webview/panels/legend/sampleTiles.ts';

const rows = Array.from({ length: 8 }, (_, row) => ({ y: row * 30, height: 30, barTop: 5, barHeight: 20 }));
const scale = { fromNs: 0, nsPerPixel: 1, width: 500, height: 240, scrollTop: 0, rows };
const theme = { hues: rows.map(() => ({ fill: 'blue' })), font: 'sans-serif' };
const ctx = { measureText: () => ({ width: 60 }), fillText: () => null, strokeText: () => null };

/** An arrow has x and row of both its ends. Its name is its index. */
function captionsOf(arrows) {
  const messages = { ...lines(...arrows), captions: arrows.map((_, at) => ({ send: `${at}`, receive: '' })) };
  const paths = messagePaths({ messages, originNs: 0 }, scale);
  return {
    tags: drawCaptions(ctx, emptyTile, [{ lines: messages, paths }], scale, theme),
    ends: paths.map(({ segments }) => segments.at(-1)),
  };
}

it('no name covers the head of an arrow', () => {
  const arrow = fc.tuple(fc.integer({ min: 150, max: 300 }), fc.nat(7), fc.nat(30), fc.nat(7));
  const property = fc.property(fc.array(arrow, { minLength: 1, maxLength: 10 }), (arrows) => {
    const { tags, ends } = captionsOf(arrows.map(([x, from, width, to]) => [x, from, x + width, to]));
    const coversHead = ({ left, top, width }) =>
      ends.some(({ x1, y1 }) => x1 > left && x1 < left + width && y1 > top && y1 < top + tagHeight);
    expect(tags).not.toEqual([]);
    expect(tags.filter(coversHead)).toEqual([]);
  });
  fc.assert(property);
});

it('arrows that lie on each other have their names in the lanes of their own ends', () => {
  const arrows = [0, 1, 2].map((at) => [200, 0, 200, 4 + at]);
  const lanes = captionsOf(arrows).tags.map(({ top }) => [top, top + tagHeight].map((y) => Math.floor(y / 30)));
  expect(lanes).toEqual([0, 1, 2].map((at) => [4 + at, 4 + at]));
});
