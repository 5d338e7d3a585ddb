// Level of detail of a track: wide intervals are visited one by one, narrow ones are merged into strips.

import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { type Intervals, type Track, weightUntil } from '../../../src/layout/tracks/track.ts';
import { walkTrack } from '../../../src/layout/tracks/walkTrack.ts';
import { indexes } from '../../../src/model/columns/orderByTime.ts';
import { Times } from '../../../src/model/trace/times.ts';
import { buildTrack } from '../../support/buildTrack.ts';

interface Found {
  readonly wide: { readonly item: number; readonly from: number; readonly to: number }[];
  readonly merged: {
    readonly from: number;
    readonly to: number;
    readonly weight: number;
    readonly longest: number;
    readonly count: number;
  }[];
}

function trackOf(pairs: readonly (readonly [start: number, end: number])[]): Track {
  const start = Times.of(Float64Array.from(pairs, ([from]) => from));
  const intervals: Intervals = { start, end: Times.of(Float64Array.from(pairs, ([, to]) => to)), weightFrom: start, openEnd: 1e9 };
  return buildTrack(intervals, indexes(0, pairs.length));
}

function walk(track: Track, from: number, to: number, step: number): Found {
  const found: Found = { wide: [], merged: [] };
  walkTrack(track, from, to, step, {
    single: (item, start, end) => found.wide.push({ item, from: start, to: end }),
    merged: (start, end, weight, longest, count) => found.merged.push({ from: start, to: end, weight, longest, count }),
  });
  return found;
}

/** Alternating gaps and lengths, many of them zero or tiny, some long. */
const length = fc.oneof(fc.constant(0), fc.integer({ min: 1, max: 5 }), fc.integer({ min: 1, max: 400 }));
const someTrack = fc.array(fc.tuple(length, length), { minLength: 1, maxLength: 300 }).map((parts) => {
  let at = 0;
  return parts.map(([gap, width]): [number, number] => {
    const start = at + gap;
    at = start + width;
    return [start, at];
  });
});
const someWindow = fc.record({
  from: fc.integer({ min: 0, max: 20_000 }),
  span: fc.integer({ min: 1, max: 40_000 }),
  step: fc.constantFrom(0.5, 1, 7, 64, 1_000, 50_000),
});

describe('walkTrack', () => {
  it('visits wide intervals one by one and merges narrow ones', () => {
    const { wide, merged } = walk(
      trackOf([
        [0, 1],
        [2, 3],
        [10, 30],
        [31, 32],
      ]),
      0,
      100,
      10,
    );
    expect(wide).toEqual([{ item: 2, from: 10, to: 30 }]);
    expect(merged).toEqual([
      { from: 0, to: 10, weight: 2, longest: 0, count: 2 },
      { from: 30, to: 40, weight: 1, longest: 3, count: 1 },
    ]);
  });
  it('finds an interval that contains the whole time range', () => {
    expect(walk(trackOf([[0, 1_000]]), 400, 410, 1).wide).toHaveLength(1);
  });
  it('skips intervals that another interval covers', () => {
    expect(
      trackOf([
        [0, 10],
        [2, 5],
        [10, 12],
      ]).items,
    ).toEqual(Uint32Array.of(0, 2));
  });
  it('property: visits every wide interval that overlaps the time range', async () => {
    await fc.assert(
      fc.property(someTrack, someWindow, (pairs, { from, span, step }) => {
        const expected = pairs.flatMap(([start, end], item) => (end - start >= step && end >= from && start <= from + span ? [item] : []));
        expect(walk(trackOf(pairs), from, from + span, step).wide.map(({ item }) => item)).toEqual(expected);
      }),
    );
  });
  it('property: strips contain every narrow interval once and preserve their total weight', async () => {
    await fc.assert(
      fc.property(someTrack, fc.constantFrom(0.5, 1, 7, 64, 1_000, 50_000), (pairs, step) => {
        const narrow = pairs.filter(([start, end]) => end - start < step);
        const { merged } = walk(trackOf(pairs), 0, 1e6, step);
        expect(merged.reduce((sum, { count }) => sum + count, 0)).toBe(narrow.length);
        expect(merged.reduce((sum, { weight }) => sum + weight, 0)).toBe(narrow.reduce((sum, [start, end]) => sum + end - start, 0));
      }),
    );
  });
  it('property: every narrow interval is inside one strip, and strips do not overlap', async () => {
    await fc.assert(
      fc.property(someTrack, someWindow, (pairs, { from, span, step }) => {
        const { wide, merged } = walk(trackOf(pairs), from, from + span, step);
        for (const [start, end] of pairs) {
          if (end - start >= step || end < from || start > from + span) continue;
          expect(merged.some((strip) => strip.from <= start && end <= strip.to)).toBe(true);
        }
        for (const strip of merged) {
          expect(strip.weight).toBeLessThanOrEqual(strip.to - strip.from);
          expect(strip.to - strip.from).toBeLessThan(2 * step + 1e-6);
        }
        const all = [...wide, ...merged].sort((a, b) => a.from - b.from || a.to - b.to);
        for (let i = 1; i < all.length; i++) expect(all[i].from).toBeGreaterThanOrEqual(all[i - 1].to);
      }),
    );
  });
  it('property: panning keeps the grouping of visible intervals', async () => {
    await fc.assert(
      fc.property(someTrack, fc.integer({ min: 0, max: 5_000 }), (pairs, shift) => {
        const step = 64;
        const track = trackOf(pairs);
        const inside = (found: Found): unknown => found.merged.filter((strip) => strip.from >= shift + 2 * step && strip.to <= 10_000);
        expect(inside(walk(track, shift, 20_000, step))).toEqual(inside(walk(track, 0, 20_000, step)));
      }),
    );
  });
});

describe('weightUntil', () => {
  it('property: equals the total length of the intervals before a time', async () => {
    await fc.assert(
      fc.property(someTrack, fc.integer({ min: 0, max: 30_000 }), (pairs, at) => {
        const expected = pairs.reduce((sum, [start, end]) => sum + Math.max(0, Math.min(end, at) - start), 0);
        expect(weightUntil(trackOf(pairs), at)).toBe(expected);
      }),
    );
  });
  it('equals the total weight at the end', () => {
    const track = trackOf([
      [0, 5],
      [10, 12],
    ]);
    expect(weightUntil(track, 1e9)).toBe(7);
  });
});
