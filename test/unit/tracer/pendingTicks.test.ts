// Ticks that have not run yet: a bounded queue of their ids.

import { describe, expect, it } from 'vitest';
import { PendingTicks } from '../../../src/tracer/tasks/pendingTicks.ts';

describe('PendingTicks', () => {
  it('takes only the oldest tick', () => {
    const ticks = new PendingTicks();
    expect(ticks.take(0)).toBe(false);
    ticks.add(5);
    ticks.add(9);
    expect([ticks.take(9), ticks.take(7), ticks.take(5), ticks.take(5), ticks.take(9), ticks.take(9)]).toEqual([
      false,
      false,
      true,
      false,
      true,
      false,
    ]);
  });

  it('ignores ticks beyond its capacity, and works again when it is empty', () => {
    const ticks = new PendingTicks();
    for (let id = 1; id <= 3_000; id++) ticks.add(id);
    let known = 0;
    for (let id = 1; id <= 3_000; id++) if (ticks.take(id)) known++;
    expect(known).toBeGreaterThan(1_000);
    expect(known).toBeLessThan(3_000);
    for (let id = 4_000; id < 10_000; id++) {
      ticks.add(id);
      expect(ticks.take(id)).toBe(true);
    }
  });
});
