// The strip of the whole run folds a long start-up.

import { expect, it } from 'vitest';
import { wholeRun } from '../../../src/layout/timeWindow.ts';
import { foldStartUp, minimapX } from '../../../webview/draw/minimap/drawMinimap.ts';

it.each([
  [900, 15],
  [300, 30],
])('a start-up of %i of 1,000 ns ends at %i %% of the width', (startUpNs, percent) => {
  const scale = { bounds: wholeRun(1000), folds: foldStartUp(startUpNs, 1000), durationNs: 1000, loaded: null, width: 100, height: 20 };
  expect(Math.round(minimapX(scale, startUpNs))).toBe(percent);
});
