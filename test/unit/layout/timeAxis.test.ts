// Ticks of the time axis, at round times, with distinct labels.

import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { timeAxis } from '../../../src/layout/timeAxis.ts';

const labels = (fromNs: number, toNs: number, most: number): string[] => timeAxis(fromNs, toNs, most).ticks.map(({ label }) => label);

describe('timeAxis', () => {
  it('labels ticks with the decimals of their step', () => {
    expect(labels(1.24e9, 1.28e9, 4)).toEqual(['1.24 s', '1.25 s', '1.26 s', '1.27 s', '1.28 s']);
  });
  it('labels ticks in nanoseconds when a larger unit would not distinguish them', () => {
    expect(labels(0, 3, 10)).toEqual(['0 s', '1 ns', '2 ns', '3 ns']);
  });
  it('uses one unit for all ticks', () => {
    expect(labels(0.8e9, 1.2e9, 2)).toEqual(['0.8 s', '1.0 s', '1.2 s']);
  });
  it('labels ticks in hours and minutes', () => {
    expect(labels(3_600e9, 3_720e9, 2)).toEqual(['1 h', '1 h 1 min', '1 h 2 min']);
  });
  it('property: ticks are evenly spaced, inside the time range and distinct, and their number is limited', async () => {
    const window = fc.record({
      from: fc.double({ min: 0, max: 1e15, noNaN: true }).map((ns) => Math.round(ns * 8) / 8),
      logSpan: fc.double({ min: 0, max: 15, noNaN: true }),
      most: fc.integer({ min: 1, max: 40 }),
    });
    await fc.assert(
      fc.property(window, ({ from, logSpan, most }) => {
        const to = from + 10 ** logSpan;
        const { stepNs, ticks } = timeAxis(from, to, most);
        expect(ticks.length).toBeLessThanOrEqual(most + 2);
        for (const [i, { at }] of ticks.entries()) {
          expect(at).toBeGreaterThanOrEqual(from);
          expect(at).toBeLessThanOrEqual(to);
          if (i > 0) expect(at - ticks[i - 1].at).toBeCloseTo(stepNs, 0);
        }
        expect(new Set(ticks.map(({ label }) => label)).size).toBe(ticks.length);
      }),
    );
  });
});
