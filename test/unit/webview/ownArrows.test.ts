// Which arrows of the swim-lanes are strong.

import { expect, it } from 'vitest';
import { strongPaths } from '../../../webview/draw/swimLanes/ownArrows.ts';

const scale = { fromNs: 0, nsPerPixel: 1, width: 100, height: 100, scrollTop: 0, rows: [] };

/** Arrow `n` is at the time 10 × n. The even ones go from row 0 to row 1, and the odd ones from row 1 to row 2. */
function strongOf(count: number, selection: object): readonly number[] {
  const all = Array.from({ length: count }, (_, line) => line);
  const lines = { from: all, message: all, fromRow: all.map((line) => line % 2), toRow: all.map((line) => (line % 2) + 1) };
  const paths = all.map((line) => ({ line, segments: [{ x0: 10 * line, x1: 10 * line }] }));
  const chosen = strongPaths({ lines, paths }, { messages: new Set(), bar: null, ...selection }, { messages: lines }, scale);
  return chosen.map(({ line }) => line);
}

it('without a selection, all arrows are strong unless they are too many', () => {
  expect([strongOf(3, {}), strongOf(101, {})]).toEqual([[0, 1, 2], []]);
});

it('a selection has its messages, and the arrows that start or end on its bar', () => {
  expect(strongOf(101, { bar: { row: 2, fromNs: 10, toNs: 40 }, messages: new Set([8]) })).toEqual([1, 3, 8]);
});
