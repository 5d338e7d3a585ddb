// Numbers and times, formatted for display.

import { describe, expect, it } from 'vitest';
import { formatBytes, formatCount, formatDuration, formatInstant, formatPercent, formatQuantity } from '../../../src/text/format.ts';

describe('formatDuration', () => {
  it.each([
    [0, '0 ns'],
    [812, '812 ns'],
    [1.25, '1.25 ns'],
    [999.6, '1.00 µs'],
    [12_400, '12.4 µs'],
    [38_400_000, '38.4 ms'],
    [999_600_000, '1.00 s'],
    [1_240_000_000, '1.24 s'],
    [59_940_000_000, '59.9 s'],
    [59_960_000_000, '1 min'],
    [125_000_000_000, '2 min 5 s'],
    [12_000_000_000_000, '3 h 20 min'],
    [180_000_000_000_000, '2 d 2 h'],
    [-1_500, '−1.50 µs'],
    [Number.NaN, '–'],
  ])('formats %d ns as %s', (ns, text) => {
    expect(formatDuration(ns)).toBe(text);
  });
});

describe('formatting of counts, sizes, percentages and instants', () => {
  it('formatCount separates thousands', () => {
    expect([formatCount(0), formatCount(999), formatCount(1_318), formatCount(-1_234_567)]).toEqual(['0', '999', '1,318', '−1,234,567']);
  });
  it('formatQuantity uses the singular for 1 and the plural for other numbers', () => {
    expect([formatQuantity(1, 'task'), formatQuantity(0, 'task'), formatQuantity(2, 'process', 'processes')]).toEqual([
      '1 task',
      '0 tasks',
      '2 processes',
    ]);
  });
  it('formatBytes uses decimal units, and – for an unknown size', () => {
    expect([formatBytes(812), formatBytes(12_400), formatBytes(1_240_000), formatBytes(-1)]).toEqual(['812 B', '12.4 kB', '1.24 MB', '–']);
  });
  it('formatPercent does not round a small part down to 0%', () => {
    expect([formatPercent(0), formatPercent(0.001), formatPercent(0.61)]).toEqual(['0%', '<1%', '61%']);
  });
  it.each([
    [0, undefined, '0 s'],
    [-1_000, undefined, '−1.00 µs'],
    [38_412_000, undefined, '38.4 ms'],
    [999_900_000, undefined, '1.000 s'],
    [1_284_302_400, undefined, '1.284 s'],
    [1_284_302_400, 5e9, '1.28 s'],
    [1_284_302_400, 40_000, '1.28430 s'],
    [119_999_900_000, undefined, '2 min 0.000 s'],
    [86_399_123_456_000, 1_000, '23 h 59 min 59.123456 s'],
  ])('formatInstant shows %d ns at a resolution of %s as %s', (ns, resolutionNs, text) => {
    expect(formatInstant(ns, resolutionNs)).toBe(text);
  });
});
