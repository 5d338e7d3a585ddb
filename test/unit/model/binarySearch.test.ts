// Searches in ordered lists.

import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { createFingerSearch } from '../../../src/model/columns/binarySearch.ts';

it('property: a finger search finds the same position after any other searches, and looks only into the list', async () => {
  await fc.assert(
    fc.property(fc.array(fc.tuple(fc.nat(8), fc.nat(8)), { minLength: 5 }), (searches) => {
      const countBefore = createFingerSearch();
      for (const [before, after] of searches) {
        const list = [...Array(before).fill(true), ...Array(after).fill(false)];
        expect(countBefore(list.length, (at) => list[at] ?? expect.unreachable())).toBe(before);
      }
    }),
  );
});
