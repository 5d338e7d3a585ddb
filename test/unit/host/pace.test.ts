// The checks of a run are postponed while it is idle.

import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { maxIdleMs, Pace } from '../../../src/host/launch/pace.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

/** `events`: a report of the sampler, or milliseconds that pass. Returns how often a check that is due after 100 ms has run. */
function countChecks(events: readonly ('idle' | 'active' | 'cancel' | number)[], canWait = true): number {
  const pace = new Pace();
  let checks = 0;
  const cancel = pace.after(100, () => checks++, { canWait });
  for (const event of events) {
    if (typeof event === 'number') vi.advanceTimersByTime(event);
    else if (event === 'cancel') cancel();
    else pace.report(event === 'active');
  }
  return checks;
}

it.each([
  ['runs on time without a sampler', [100], 1],
  ['does not run early because of activity', ['active', 99], 0],
  ['waits while the run is idle', ['idle', maxIdleMs - 1], 0],
  ['runs once as soon as the run is active', ['idle', 1000, 'active', 'active', maxIdleMs], 1],
  ['runs on time after activity that has already ended', ['active', 'idle', 100], 1],
  ['runs at last if the run stays idle', ['idle', maxIdleMs], 1],
  ['can be canceled while it waits', ['idle', 1000, 'cancel', 'active', maxIdleMs], 0],
] as const)('a check %s', (_, events, checks) => {
  expect(countChecks(events)).toBe(checks);
});

it("a check that can't wait runs on time while the run is idle", () => {
  expect(countChecks(['idle', 100], false)).toBe(1);
});
