// Panning and zooming of the visible time range.

import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  clampWindow,
  fitInterval,
  panBy,
  revealInterval,
  spanOf,
  type TimeWindow,
  wholeRun,
  zoomAround,
  zoomToInterval,
} from '../../../../src/layout/timeWindow.ts';

const bounds = wholeRun(1e9);
const windows = fc
  .tuple(fc.double({ min: 0, max: 1e9, noNaN: true }), fc.double({ min: 200, max: 1e9, noNaN: true }))
  .map(([fromNs, span]): TimeWindow => clampWindow({ fromNs, toNs: fromNs + span }, bounds));
const slack = 1e-3;

const isWithin = ({ fromNs, toNs }: TimeWindow): boolean => fromNs >= bounds.fromNs - slack && toNs <= bounds.toNs + slack && toNs > fromNs;

describe('timeWindow', () => {
  it('property: stays within the run after panning, zooming and fitting', async () => {
    await fc.assert(
      fc.property(
        windows,
        fc.double({ min: 0.01, max: 100, noNaN: true }),
        fc.double({ min: -2e9, max: 2e9, noNaN: true }),
        (window, factor, byNs) => {
          expect(isWithin(zoomAround(window, window.fromNs, factor, bounds))).toBe(true);
          expect(isWithin(panBy(window, byNs, bounds))).toBe(true);
          expect(isWithin(fitInterval({ fromNs: byNs, toNs: byNs + 10 }, bounds))).toBe(true);
        },
      ),
    );
  });

  it('property: zooming keeps the time under the pointer in place', async () => {
    await fc.assert(
      fc.property(fc.double({ min: 0, max: 1, noNaN: true }), fc.double({ min: 0.1, max: 1, noNaN: true }), (part, factor) => {
        const window = { fromNs: 4e8, toNs: 6e8 };
        const atNs = window.fromNs + part * spanOf(window);
        const zoomed = zoomAround(window, atNs, factor, bounds);
        expect((atNs - zoomed.fromNs) / spanOf(zoomed)).toBeCloseTo(part, 6);
      }),
    );
  });

  it('does not move to reveal a visible interval', () => {
    const window = { fromNs: 100, toNs: 10_000 };
    expect(revealInterval(window, { fromNs: 200, toNs: 300 }, bounds)).toBe(window);
  });

  it('property: revealing a hidden interval keeps the zoom level', async () => {
    await fc.assert(
      fc.property(fc.double({ min: 0, max: 9e8, noNaN: true }), (fromNs) => {
        const window = { fromNs: 1e8, toNs: 2e8 };
        const shown = revealInterval(window, { fromNs, toNs: fromNs + 1e6 }, bounds);
        expect(spanOf(shown)).toBeCloseTo(spanOf(window), 0);
        expect(shown.fromNs).toBeLessThanOrEqual(fromNs);
        expect(shown.toNs).toBeGreaterThanOrEqual(fromNs + 1e6);
      }),
    );
  });

  it('reveals the start of an interval that is longer than the visible range', () => {
    const shown = revealInterval({ fromNs: 0, toNs: 1e6 }, { fromNs: 5e8, toNs: 9e8 }, bounds);
    expect(shown.fromNs).toBeLessThan(5e8);
    expect(shown.toNs).toBeGreaterThan(5e8);
  });
});

describe('zoomToInterval', () => {
  it('makes any interval fit, and fill at least a tenth of the view', async () => {
    await fc.assert(
      fc.property(windows, windows, (window, interval) => {
        const share = spanOf(interval) / spanOf(zoomToInterval(window, interval, bounds));
        return share >= 0.1 - slack && share <= 1 + slack;
      }),
    );
  });
});
