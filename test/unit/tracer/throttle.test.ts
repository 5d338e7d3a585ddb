// When a thread at level `watch` is throttled.

import { expect, it } from 'vitest';
import { type Load, Throttle } from '../../../src/tracer/watch/levelSwitch.ts';

type Second = Partial<Omit<Load, 'timeNs'>>;

function statesAfter(seconds: readonly Second[]): readonly boolean[] {
  const throttle = new Throttle(0);
  const sum = (key: keyof Second, count: number): number => seconds.slice(0, count).reduce((total, each) => total + (each[key] ?? 0), 0);
  return seconds.map((_, at) =>
    throttle.isOnAt({
      timeNs: (at + 1) * 1e9,
      requests: sum('requests', at + 1),
      recordedCalls: sum('recordedCalls', at + 1),
    }),
  );
}

it('starts above 2,000 requests per second, and ends below half of that', () => {
  expect(statesAfter([1900, 2100, 1100, 900].map((requests) => ({ requests })))).toEqual([false, true, true, false]);
});

it('starts with many recorded calls, and ends ten seconds after the last such second', () => {
  const states = statesAfter([{ recordedCalls: 9000 }, { recordedCalls: 11_000 }, ...Array(11).fill({})]);
  expect([states.indexOf(true), states.lastIndexOf(true)]).toEqual([1, 10]);
});

it('does not start with a burst of less than a second', () => {
  expect(new Throttle(0).isOnAt({ timeNs: 0.5e9, requests: 1500, recordedCalls: 0 })).toBe(false);
});
