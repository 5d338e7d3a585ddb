// Where the names of arrows stand in the swim-lanes.

import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { drawCaptions } from '../../../../webview/draw/swimLanes/drawCaptions.ts';
import { foldTags } from '../../../../webview/draw/swimLanes/drawFolds.ts';
import { setFont } from '../../../../webview/draw/text.ts';
import { messagePaths } from '../../../../webview/draw/threads/messagePaths.ts';
import { tagHeight } from '../../../../webview/draw/threads/tags.ts';
import { emptyTile, lines } from '../../../../webview/panels/legend/sampleTiles.ts';

const rows = Array.from({ length: 8 }, (_, row) => ({ y: row * 30, height: 30, barTop: 5, barHeight: 20 }));
const scale = { fromNs: 0, nsPerPixel: 1, width: 500, height: 240, scrollTop: 0, rows };
const theme = { hues: rows.map(() => ({ fill: 'blue' })), font: 'sans-serif' };
const ctx = { measureText: () => ({ width: 60 }), fillText: () => null, strokeText: () => null };

/** An arrow has x and row of both its ends. Its name is its index. */
function captionsOf(arrows, tile = emptyTile) {
  const messages = { ...lines(...arrows), captions: arrows.map((_, at) => ({ send: `${at}`, receive: '' })) };
  const paths = messagePaths({ messages, originNs: 0 }, scale);
  return {
    tags: drawCaptions(ctx, tile, [{ lines: messages, paths }], scale, theme),
    ends: paths.map(({ segments }) => segments.at(-1)),
  };
}

it('no name covers the head of an arrow', async () => {
  const arrow = fc.tuple(fc.integer({ min: 150, max: 300 }), fc.nat(7), fc.nat(30), fc.nat(7));
  const property = fc.property(fc.array(arrow, { minLength: 1, maxLength: 10 }), (arrows) => {
    const { tags, ends } = captionsOf(arrows.map(([x, from, width, to]) => [x, from, x + width, to]));
    const coversHead = ({ left, top, width }) =>
      ends.some(({ x1, y1 }) => x1 > left && x1 < left + width && y1 > top && y1 < top + tagHeight);
    expect(tags).not.toEqual([]);
    expect(tags.filter(coversHead)).toEqual([]);
  });
  await fc.assert(property);
});

it('no name lies on another name, or on a bar other than those at the ends of its arrow', async () => {
  // Each lane has calls of 100 pixels: a slice, then a wait. An arrow leads from the end of one slice to the start of a later one.
  const calls = rows.flatMap((_, row) => [0, 1, 2, 3, 4].map((at) => ({ row, left: 100 * at, split: 100 * at + 30 + 8 * row })));
  const table = (boxes) => Object.fromEntries(['from', 'to', 'row'].map((name, at) => [name, Float32Array.from(boxes, (box) => box[at])]));
  const arrow = fc.tuple(fc.nat(3), fc.nat(7), fc.nat(7)).filter(([, from, to]) => from !== to);
  let written = 0;
  const property = fc.property(fc.uniqueArray(arrow, { minLength: 1, maxLength: 8, selector: String }), fc.nat(7), (arrows, emptyRow) => {
    const drawn = calls.filter(({ row }) => row !== emptyRow);
    const runs = drawn.map(({ row, left, split }) => [left, split, row]);
    const waits = drawn.map(({ row, left, split }) => [split, left + 100, row]);
    const ends = arrows.map(([at, from, to]) => [100 * at + 30 + 8 * from, from, 100 * at + 100, to]);
    const { tags } = captionsOf(ends, { ...emptyTile, slices: table(runs), waits: table(waits) });
    for (const { text, left, top, width } of tags) {
      const [fromX, fromRow, toX, toRow] = ends[Number(text)];
      const covers = ([from, to, row]) => left + 2 < to && left + width - 2 > from && top + 2 < row * 30 + 25 && top + 11 > row * 30 + 5;
      const isOwn = ([from, to, row]) => (row === fromRow && [from, to].includes(fromX)) || (row === toRow && [from, to].includes(toX));
      expect([...runs, ...waits].filter((bar) => covers(bar) && !isOwn(bar))).toEqual([]);
      const overlaps = (other) => Math.abs(other.top - top) < tagHeight && other.left < left + width && left < other.left + other.width;
      expect(tags.filter(overlaps)).toHaveLength(1);
    }
    written += tags.length;
  });
  await fc.assert(property);
  expect(written).toBeGreaterThan(100);
});

it('the shortened label of a fold does not read as a time of the axis', () => {
  const folds = [100, 190, 280].map((fromNs) => ({ kind: 'waiting', fromNs, toNs: fromNs + 20, shownNs: 20 }));
  const measured = { measureText: (text) => ({ width: 7 * text.length }) };
  setFont(measured, 'seven pixels a letter');
  expect(foldTags(measured, { ...scale, folds }).map(({ text }) => text)[1]).toMatch(/^⋯ 20.*⋯$/);
});

it('arrows that lie on each other have their names in the lanes of their own ends', () => {
  const arrows = [0, 1, 2].map((at) => [200, 0, 200, 4 + at]);
  const lanes = captionsOf(arrows).tags.map(({ top }) => [top, top + tagHeight].map((y) => Math.floor(y / 30)));
  expect(lanes).toEqual([0, 1, 2].map((at) => [4 + at, 4 + at]));
});

it('the name of a failed response is whole and in the color of errors, also at the right edge', () => {
  const messages = { ...lines([470, 7, 470, 0]), captions: [{ send: '500 for GET /', receive: '', isFailure: true }] };
  const bars = { from: rows.map(() => 0), to: rows.map(() => 425), row: [...rows.keys()] };
  const written = [];
  const recording = { ...ctx, fillText: (text) => written.push([text, recording.fillStyle]) };
  const paths = messagePaths({ messages, originNs: 0 }, scale);
  drawCaptions(recording, { ...emptyTile, slices: bars }, [{ lines: messages, paths }], scale, { ...theme, alarm: 'red' });
  expect(written).toEqual([['500 for GET /', 'red']]);
});
