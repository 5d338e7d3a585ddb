// The times that are shown in the source code.

import { expect, it } from 'vitest';
import { timingText } from '../../../src/extension/lenses/timingText.ts';
import { siteTimings } from '../../../src/viewmodel/statistics/siteTimings.ts';
import { traceFromText } from '../../support/traceFromText.ts';

it('shows the median and the 99th percentile of the calls and waits that have ended, in all threads', () => {
  const trace = traceFromText(`
A: spawn(B) spawn(C) enter(f)  await(f)  resume(f) exit(f)
B:                   enter(f)  await(f)                      resume(f)           exit(f)
C:                   enter(f)  await(f)`);
  expect(siteTimings(trace).map(timingText)).toEqual([
    '2× waited 10.0 µs (p99 30.0 µs) · 1 still waiting',
    '3 calls · ran 20.0 µs (p99 30.0 µs) · waited 10.0 µs (p99 30.0 µs) · 1 still waiting',
  ]);
});
