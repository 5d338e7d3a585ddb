// When a stall is recorded that no callback follows.

import { expect, it, vi } from 'vitest';
import { Clock } from '../../../src/tracer/base/clock.ts';
import { StallDetector } from '../../../src/tracer/tasks/stallDetector.ts';

it('a stall before an idle time is recorded once, when no callback can count as delayed by it any more', () => {
  let nowMs = 1000;
  const clock = new Clock(0n, () => nowMs);
  const detector = new StallDetector({ clock } as never, 50e6);
  const record = vi.spyOn(detector, 'record').mockReturnValue();
  detector.restart(clock.read());
  nowMs = 5000;
  clock.read();
  const checkAt = (timeMs: number) => {
    nowMs = timeMs;
    // The promise hooks also read the clock for the tracer's own timer.
    clock.read();
    return `${detector.endIdleTurn() ? 'again' : 'done'} ${record.mock.calls.length}`;
  };
  expect([5001, 5015, 5079, 5083, 5095].map(checkAt)).toEqual(['again 0', 'again 0', 'again 0', 'done 1', 'done 1']);
});
