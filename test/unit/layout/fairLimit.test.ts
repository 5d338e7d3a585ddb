// The fair division of a total among groups.

import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { fairLimit } from '../../../src/layout/fairLimit.ts';

describe('fairLimit', () => {
  it('gives large groups what small ones leave over', () => {
    expect(fairLimit([1_000, 10, 500], 110)).toBe(50);
    expect(fairLimit([50, 10, 50], 110)).toBe(Number.POSITIVE_INFINITY);
  });

  it('property: never exceeds the total, and leaves over less than one item per group', async () => {
    await fc.assert(
      fc.property(fc.array(fc.nat(500), { minLength: 1 }), fc.nat(2_000), (sizes, total) => {
        const limit = fairLimit(sizes, total);
        const kept = sizes.reduce((sum, size) => sum + Math.min(size, limit), 0);
        expect(kept).toBeLessThanOrEqual(total);
        if (limit !== Number.POSITIVE_INFINITY) expect(kept).toBeGreaterThan(total - sizes.length);
      }),
    );
  });
});
