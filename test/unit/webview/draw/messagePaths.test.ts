// Where the lines of messages and their labels are on screen, and what a click near them selects.

import { expect, it } from 'vitest';
import { messagePaths } from '../../../../webview/draw/threads/messagePaths.ts';
import { fitsAmong } from '../../../../webview/draw/threads/tags.ts';
import { pickAt } from '../../../../webview/input/pick.ts';
import { emptyTile, lines, strip } from '../../../../webview/panels/legend/sampleTiles.ts';

const rows = [0, 40, 80].map((y) => ({ y, height: 40, barTop: 10, barHeight: 20 }));
const scale = { fromNs: 0, nsPerPixel: 1, width: 100, height: 120, scrollTop: 0, rows };

it('a line that leaves the screen keeps its slope', () => {
  const [{ segments }] = messagePaths({ ...emptyTile, messages: lines([-510, 0, 1490, 1]) }, scale);
  expect(segments).toEqual([{ x0: -10, y0: 35, x1: 110, y1: 36.2 }]);
});

it('a message can be picked in the gaps, but not behind a strip', () => {
  const threads = [0, 1, 2].map((row) => ({ ...strip([1]), row }));
  const tile = { ...emptyTile, threads, messages: lines([50, 2, 50, 0]) };
  expect([5, 40, 60, 80].map((y) => pickAt(tile, scale, 52, y)?.kind)).toEqual([undefined, 'message', 'slice', 'message']);
});

it('a label fits only where it is on screen and covers no other one', () => {
  const tag = { text: '', left: 10, top: 30, width: 30 };
  expect([-25, 39, 40, 71].map((left) => fitsAmong({ ...tag, left }, [tag], scale))).toEqual([false, false, true, false]);
});
