// What a diagram must not hide or suggest: overlaps of states, relays of messages, and changes of color.

import * as fc from 'fast-check';
import { expect, it, vi } from 'vitest';
import { graphOf } from '../../../src/analysis/nodes/graphOf.ts';
import { arrange } from '../../../src/layout/diagram/arrange.ts';
import { defaultDiagramOptions } from '../../../src/layout/diagram/diagram.ts';
import { drawDiagram } from '../../../src/layout/diagram/drawDiagram.ts';
import { routeBeside } from '../../../src/layout/diagram/passBeside.ts';
import { columnWidth, middleOf, minRowHeight, pixelOf } from '../../../src/layout/diagram/shapes.ts';
import { sliceDiagram } from '../../../src/layout/diagram/sliceDiagram.ts';
import { grayHue } from '../../../src/layout/hue.ts';
import { distanceToSegment } from '../../../webview/draw/threads/messagePaths.ts';
import { arbitrarySteps, type NodeStep, traceOfThreads } from '../../support/nodeRuns.ts';

const arranged = (nodes: number, steps: readonly NodeStep[]) => arrange(graphOf(traceOfThreads(nodes, steps)), defaultDiagramOptions);
const statesOf = (nodes: number, steps: readonly NodeStep[]) =>
  arranged(nodes, steps)
    .bands.flat()
    .filter(({ text }) => text !== '');

it('two states overlap in logical time exactly if they did in real time', async () => {
  const property = fc.property(arbitrarySteps(4, 80, 6), (steps) => {
    const bands = statesOf(4, steps);
    const wrong = bands.flatMap((a) =>
      bands.filter((b) => {
        const sharedColumns = Math.min(a.toX, b.toX) - Math.max(a.fromX, b.fromX);
        return a.fromNs < b.toNs && b.fromNs < a.toNs ? sharedColumns < 1 : sharedColumns > 0;
      }),
    );
    expect(wrong).toEqual([]);
  });
  await fc.assert(property);
});

it('no arrow touches an event of a third node @variant', async () => {
  const property = fc.property(arbitrarySteps(5, 100), fc.integer({ min: minRowHeight, max: 110 }), (steps, rowHeight) => {
    const arrangement = arranged(5, steps);
    const { diagram, fromX, toX } = arrangement;
    const slice = sliceDiagram(arrangement, diagram, 1000);
    const frame = { fromX, toX, left: 0, width: toX * columnWidth, rowHeight, rows: diagram.nodes.length };
    const lines = drawDiagram(diagram, slice, frame, null).filter(({ kind, sign }) => kind === 'line' && sign === 'message');
    expect(lines).toHaveLength(slice.arrows.length);
    const touched = slice.arrows.flatMap(({ fromRow, toRow }, at) => {
      const { points } = lines[at];
      const segments = Array.from({ length: points.length / 2 - 1 }, (_, part) => points.slice(2 * part));
      const isTouched = ({ x, row }) =>
        segments.some(([x0, y0, x1, y1]) => distanceToSegment({ x0, y0, x1, y1 }, pixelOf(frame, x), middleOf(frame, row)) < 6);
      return slice.dots.filter((dot) => dot.row !== fromRow && dot.row !== toRow && isTouched(dot));
    });
    expect(touched).toEqual([]);
  });
  await fc.assert(property);
});

it('a bend moves along when the view is panned, and is found again only at another zoom', () => {
  const position = vi.fn(() => 5);
  const dots = [Object.defineProperty({ row: 1 }, 'x', { get: position })];
  const arrow = {};
  const xsIn = (fromX: number, toX: number) => {
    const frame = { fromX, toX, left: 0, width: 200, rowHeight: 40, rows: 3 };
    const straight = [0, 2].flatMap((row) => [pixelOf(frame, 5), middleOf(frame, row)]);
    return routeBeside(dots, frame)(straight, arrow).filter((_, at) => at % 2 === 0);
  };
  expect(xsIn(0, 10)).toEqual([100, 111, 111, 100]);
  expect(xsIn(1, 11)).toEqual([80, 91, 91, 80]);
  expect(position).toHaveBeenCalledOnce();
  expect(xsIn(0, 20)).toEqual([50, 61, 61, 50]);
});

it('a state has its own color, however long it lasts and whenever it comes', async () => {
  const change = (node: number, role: string): NodeStep => ({ kind: 'state', node, state: { role } });
  const start = [0, 1, 2].map((node) => change(node, 'released'));
  const later = [0, 1, 2].flatMap((node) => ['wanted', 'held', 'released'].map((role) => change(node, role)));
  const huesIn = (steps) => Object.fromEntries(statesOf(3, [...start, ...steps]).map(({ text, hue }) => [text, hue]));
  const hues = huesIn(later);
  expect([hues.released, new Set(Object.values(hues)).size]).toEqual([grayHue, 3]);
  await fc.assert(
    fc.property(fc.shuffledSubarray(later, { minLength: later.length }), (steps) => void expect(huesIn(steps)).toEqual(hues)),
  );
});
