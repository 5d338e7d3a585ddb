// Cache keys for source texts.

import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { contentKey } from '../../../src/model/contentKey.ts';

it('property: contentKey changes with every character of a text', async () => {
  await fc.assert(
    fc.property(fc.string({ minLength: 1 }), fc.nat(), fc.integer({ min: 1, max: 0xffff }), (text, place, change) => {
      const at = place % text.length;
      const other = text.slice(0, at) + String.fromCharCode(text.charCodeAt(at) ^ change) + text.slice(at + 1);
      expect(contentKey(other)).not.toBe(contentKey(text));
    }),
  );
});

it('property: contentKey returns the same valid file name each time', async () => {
  await fc.assert(
    fc.property(
      fc.string(),
      (text) => void expect([contentKey(text), /^[a-z\d]+$/.test(contentKey(text))]).toEqual([contentKey(text), true]),
    ),
  );
});

it('contentKey has no collision among 200,000 short texts @variant', () => {
  const keys = new Set(Array.from({ length: 200_000 }, (_text, index) => contentKey(`await f${index}()`)));
  expect(keys.size).toBe(200_000);
});
