// Sorting the indexes of rows.

import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { sortRows } from '../../../src/model/columns/orderByTime.ts';

it('property: sorts like a stable sort of an array', async () => {
  await fc.assert(
    fc.property(fc.array(fc.nat(20), { maxLength: 100, size: 'max' }), (keys) => {
      expect([...sortRows(new Float64Array(keys))]).toEqual([...keys.keys()].sort((a, b) => keys[a]! - keys[b]!));
    }),
  );
});
