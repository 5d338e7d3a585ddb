// The labels of the Messages view leave the ends of arrows visible.

import { expect, it } from 'vitest';
import type { Diagram, DiagramSlice } from '../../../src/layout/diagram/diagram.ts';
import { arrowShapes } from '../../../src/layout/diagram/drawArrows.ts';
import { drawDiagram } from '../../../src/layout/diagram/drawDiagram.ts';
import { labelShapes } from '../../../src/layout/diagram/drawLabels.ts';
import { type Frame, middleOf, textWidth } from '../../../src/layout/diagram/shapes.ts';

const frame = { left: 0, width: 600, fromX: 0, toX: 600, rows: 2, rowHeight: 60 } as Frame;
const diagram = { axis: 'logical', toX: 600, violations: [], names: [{ hue: 0 }] } as unknown as Diagram;
const empty = { density: null, dots: [], links: [], bands: [], partitions: [], breaks: [], folds: [] };
const lost = { fromX: 100, toX: 120, fromRow: 0, toRow: 1, name: 0, send: 0, receive: -1, isLost: true };

it.each([
  ['down', { arrows: [{ ...lost, isRefused: true }], bands: [{ row: 1, fromX: 100, toX: 600, text: 'down', isDown: true }] }],
  ['timeout', { arrows: [lost], dots: [{ kind: 'mark', row: 1, x: 120, text: 'timeout' }] }],
])('the label "%s" does not cover the cross of a lost message', (text, parts) => {
  const slice = { ...empty, ...parts } as unknown as DiagramSlice;
  const [line] = arrowShapes(slice.arrows[0], diagram, frame, null, (path) => path);
  const [crossX, crossY] = line.kind === 'line' ? line.points.slice(-2) : [];
  const labels = labelShapes(diagram, slice, frame, null).flatMap((shape) => (shape.kind === 'text' && shape.text === text ? shape : []));
  expect(labels.map(({ x, y }) => x <= crossX && crossX <= x + textWidth(text) && Math.abs(y - crossY) < 10)).toEqual([false]);
});

it('a fold across many rows has its count above them', () => {
  const slice = { ...empty, arrows: [], folds: [{ fromX: 100, toX: 200, count: 285, lost: 0, text: '' }] } as unknown as DiagramSlice;
  const above = labelShapes(diagram, slice, { ...frame, rows: 50 }, null).filter((shape) => shape.kind === 'text' && shape.y < 60);
  expect(above).toMatchObject([{ text: '285 messages' }]);
});

it('the reason of a crash is not cut to the width of a short band', () => {
  const bands = [{ row: 0, fromX: 100, toX: 130, text: "Can't add -1.", isDown: true }];
  const slice = { ...empty, arrows: [], bands } as unknown as DiagramSlice;
  expect(labelShapes(diagram, slice, frame, null, false)).toMatchObject([{ text: "Can't add -1." }]);
});

it('an arrow whose send is out of view has its name at the receiver', () => {
  const slice = { ...empty, arrows: [{ ...lost, fromX: -50, receive: 1, isLost: false, name: 1, values: '' }] } as unknown as DiagramSlice;
  const names = [{ hue: 0 }, { hue: 1, label: 'POST /put', count: 1 }];
  expect(labelShapes({ ...diagram, names }, slice, frame, null, false)).toMatchObject([{ text: 'POST /put', y: middleOf(frame, 1) - 16 }]);
});

it('the label of a node that is down stands below the hatching', () => {
  const slice = {
    ...empty,
    arrows: [],
    bands: [{ row: 0, fromX: 100, toX: 600, text: 'killed', isDown: true }],
  } as unknown as DiagramSlice;
  expect(labelShapes(diagram, slice, frame, null)).toMatchObject([{ text: 'killed', y: middleOf(frame, 0) + 16 }]);
});

it('the label of a crash wins over that of the last state', () => {
  const bands = [false, true].map((isDown) => ({ row: 0, fromX: 100, toX: 150, text: isDown ? 'killed' : 'leader', isDown, hue: 1 }));
  expect(labelShapes(diagram, { ...empty, arrows: [], bands }, frame, null)[0]).toMatchObject({ text: 'killed' });
});

it('long names of nodes keep their numbers', () => {
  const nodes = [1, 1000].map((id) => `ReplicatedInventoryCoordinator ${id}`);
  const shapes = drawDiagram({ ...diagram, nodes }, { ...empty, arrows: [] } as unknown as DiagramSlice, { ...frame, left: 80 }, null);
  expect(shapes.slice(-2)).toMatchObject([{ text: 'Repl…or 1' }, { text: 'Repl…1000' }]);
});
