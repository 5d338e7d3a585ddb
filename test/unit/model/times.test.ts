// A packed column of times, which preserves every value exactly.

import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { Times } from '../../../src/model/trace/times.ts';

const near = fc.integer({ min: 0, max: 5_000 });
const far = fc.integer({ min: 0, max: Number.MAX_SAFE_INTEGER });
const odd = fc.constantFrom(Number.NaN, 0, 0.5, -1, 0xfffe, 0xffff, 0x1_0000, 0xffff_fffe, 0xffff_ffff, 0x1_0000_0000, Infinity);

it('property: Times preserves every time exactly', async () => {
  const columns = fc.oneof(
    fc.array(near, { maxLength: 200 }),
    fc.array(fc.oneof({ weight: 60, arbitrary: near }, { weight: 1, arbitrary: far }, { weight: 2, arbitrary: odd }), { maxLength: 400 }),
  );
  await fc.assert(
    fc.property(columns, (values) => {
      const times = Times.of(Float64Array.from(values));
      expect([...times.toArray()]).toEqual(values);
      expect(times.length).toBe(values.length);
    }),
    { numRuns: 2_000 },
  );
});

it('Times preserves values at the limit of its packed range of 4.29 s', () => {
  for (const span of [0xffff_fffd, 0xffff_fffe, 0xffff_ffff, 0x1_0000_0000, 6e9]) {
    const values = Array.from({ length: 400 }, (_, row) => (row === 70 ? 7 + span : 7 + (row % 5)));
    expect([...Times.of(Float64Array.from(values)).toArray()]).toEqual(values);
  }
});

it('Times preserves values at the limit of its 16-bit offsets, in several blocks', () => {
  for (const span of [0xfffe, 0xffff, 0x1_0000]) {
    const values = Array.from({ length: 800 }, (_, row) => (row % 300 === 70 ? 7 + span : row === 9 ? Number.NaN : 7 + (row % 5)));
    expect([...Times.of(Float64Array.from(values)).toArray()]).toEqual(values);
  }
});

it('Times preserves an outlier among close values', () => {
  const values = Array.from({ length: 400 }, (_, row) => (row === 5 ? 1e15 : 1e12 + row));
  expect([...Times.of(Float64Array.from(values)).toArray()]).toEqual(values);
});
