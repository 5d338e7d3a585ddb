// Where the labels of the minimap and of the graph of messages are placed.

import { expect, it } from 'vitest';
import type { Traffic } from '../../../../src/protocol/runStory.ts';
import { createActions } from '../../../../src/report/actions.ts';
import { binSteps } from '../../../../src/viewmodel/run/steps.ts';
import { joinRepeats } from '../../../../webview/draw/minimap/drawBand.ts';
import { labelPoint, layoutTraffic, nodeSize } from '../../../../webview/panels/run/trafficLayout.ts';

it.each([
  ['a30 b2 a30 a30', 'a90×3'],
  ['a30 b20 a30', 'a30 b20 a30'],
  ['a30 b7 c7 a30', 'a30 a30'],
  ['a99 a99', 'a99 a99'],
])('steps with the names and widths %s are labeled as %s', (drawing, labels) => {
  let nowNs = 0;
  const steps = drawing.split(' ').map((step) => {
    const fromNs = nowNs;
    nowNs += Number(step.slice(1));
    return {
      fromNs,
      toNs: nowNs,
      action: createActions()('awaitedCall', step[0], null),
      hue: 0,
      select: { kind: 'wait', index: fromNs } as const,
    };
  });
  const joined = joinRepeats(binSteps(steps, 1), Number);
  expect(
    joined.map(({ largest, repeats }) => `${largest.action.shortLabel}${largest.ns}${repeats > 1 ? `×${repeats}` : ''}`).join(' '),
  ).toBe(labels);
});

it.each([3, 4, 5, 6])('no node of a ring of %i covers the count of a link', (length) => {
  const nodes = Array.from({ length }, () => ({ name: '', hue: 0 }));
  const links = nodes.flatMap((_, b) => nodes.slice(0, b).map((_, a) => ({ a, b, forward: 1, back: 0 })));
  const traffic: Traffic = { nodes, links, messages: links.length, unreceived: 0, names: [] };
  const layout = layoutTraffic(traffic);
  const covered = links.filter(({ a, b }) => {
    const label = labelPoint(layout, a, b);
    return layout.centers.some(
      ({ x, y }) => Math.abs(x - label.x) < nodeSize.width / 2 + 10 && Math.abs(y - label.y) < nodeSize.height / 2 + 5,
    );
  });
  expect(covered).toEqual([]);
});
