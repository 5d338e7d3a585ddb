// The places of the names of measures and marks.

import { expect, it } from 'vitest';
import { placeLabels } from '../../../../webview/draw/threads/drawLabels.ts';

it('a label is dropped only if it would cover the text of another one in its row', () => {
  const labels = [
    { text: 'covering', row: 0, left: 30, right: 500, isMovable: false },
    { text: 'first', row: 0, left: 0, right: 500, isMovable: false },
    { text: 'below', row: 1, left: 30, right: 500, isMovable: false },
    { text: 'later', row: 0, left: 60, right: 500, isMovable: false },
  ];
  const placed = placeLabels(labels, (label) => ({ ...label, right: label.left + 50 }));
  expect(placed.map(({ text }) => text)).toEqual(['first', 'later', 'below']);
});

it('the label of a measure moves behind an earlier label, if the measure is long enough', () => {
  const labels = [
    { text: 'mark', row: 0, left: 0, right: 500, isMovable: false },
    { text: 'short', row: 0, left: 10, right: 70, isMovable: true },
    { text: 'long', row: 0, left: 20, right: 500, isMovable: true },
  ];
  const placed = placeLabels(labels, (label) => ({ ...label, right: label.left + 50 }));
  expect(placed.map(({ text, left }) => `${text} ${left}`)).toEqual(['mark 0', 'long 66']);
});
