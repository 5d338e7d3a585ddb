// The names on the low strips of threads, and the labels of messages between them.

import { expect, it } from 'vitest';
import { drawMessageLabels } from '../../../../webview/draw/threads/drawMessageLabels.ts';
import { drawStripNames } from '../../../../webview/draw/threads/drawStripNames.ts';

const theme = { font: 'sans-serif', hues: [{}] };

function canvas() {
  const texts: string[] = [];
  const ctx = { measureText: (text) => ({ width: 6 * text.length }), fillRect: () => undefined, fillText: (text) => texts.push(text) };
  return { ctx, texts };
}

/** Two strips of 14 pixels. One nanosecond is a pixel. */
function scaleWith(gap: number) {
  const height = 14 + gap;
  const rows = [0, height].map((y) => ({ kind: 'thread', y, height, barTop: gap / 2, barHeight: 14 }));
  return { fromNs: 0, nsPerPixel: 1, width: 600, height: 200, scrollTop: 0, rows };
}

it('the name of a slice avoids a mark on its strip', () => {
  const strip = { row: 0, hue: 0, labels: [{ from: 0, to: 300, isUserCode: true, texts: ['fetchPage'] }] };
  const surroundings = { solid: new Uint8Array(600), marks: { at: [30], row: [0] } };
  const [name] = drawStripNames(canvas().ctx, strip, surroundings, scaleWith(6), theme);
  expect(name.x).toBeGreaterThan(33);
});

it.each([
  [6, []],
  [16, ['took 89 ms']],
])('in a gap of %i pixels, a slow message has the labels %j', (gap, expected) => {
  const { ctx, texts } = canvas();
  const lines = { fromRow: [0], toRow: [1], count: [1], labels: ['took 89 ms'], omitted: 0 };
  const paths = [{ line: 0, width: 89, segments: [{ x0: 200, y0: 14 + gap / 2, x1: 289, y1: 14 + 1.5 * gap }] }];
  drawMessageLabels(ctx, { lines, paths }, [], scaleWith(gap), theme);
  expect(texts).toEqual(expected);
});
