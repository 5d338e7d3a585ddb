// Number formats of the display languages.

import { afterEach, describe, expect, it } from 'vitest';
import { formatBytes, formatCount, formatDuration, formatInstant } from '../../../src/text/format.ts';
import { fixed, rounded, setNumberFormat } from '../../../src/text/numberFormat.ts';

const written = (): readonly string[] => [
  formatCount(1_234_567),
  formatDuration(12_400),
  formatBytes(1_240_000),
  formatInstant(1_284_302_000),
  fixed(0.5, 2),
  rounded(0.5, 2),
  rounded(2, 2),
];

describe('setNumberFormat', () => {
  afterEach(() => setNumberFormat('en'));

  it.each([
    ['en', ['1,234,567', '12.4 µs', '1.24 MB', '1.284 s', '0.50', '0.5', '2']],
    ['es', ['1.234.567', '12,4 µs', '1,24 MB', '1,284 s', '0,50', '0,5', '2']],
    ['pt-br', ['1.234.567', '12,4 µs', '1,24 MB', '1,284 s', '0,50', '0,5', '2']],
  ])('formats numbers as in %s', (language, texts) => {
    setNumberFormat(language);
    expect(written()).toEqual(texts);
  });

  it('uses the English format for an unknown language', () => {
    setNumberFormat('no language at all');
    expect(written()[0]).toBe('1,234,567');
  });
});
