// The times that are shown in the source code.

import { expect, it } from 'vitest';
import { timingText } from '../../../src/extension/lenses/timingText.ts';
import { siteTimings } from '../../../src/viewmodel/statistics/siteTimings.ts';
import { traceFromText } from '../../support/traceFromText.ts';

it('shows the total of the waits and the median of the calls that have ended, in all threads', () => {
  const trace = traceFromText(`
A: spawn(B) spawn(C) enter(f)  await(f)  resume(f) exit(f)
B:                   enter(f)  await(f)                      resume(f)           exit(f)
C:                   enter(f)  await(f)`);
  expect(siteTimings(trace).map(timingText)).toEqual([
    '2× waited 40.0 µs in total (max 30.0 µs) · 1 still waiting',
    '3 calls · ran 20.0 µs and 30.0 µs · waited 10.0 µs and 30.0 µs · 1 did not finish',
  ]);
});

it('shows the 99th percentile instead from a hundred calls on', () => {
  const waiting = { medianNs: 1e6, p99Ns: 2e6, maxNs: 3e6 };
  const timing = {
    kind: 'function',
    waitedNs: 1e8,
    name: 'f',
    location: { file: 'a.js', line: 1, column: 1 },
    pending: 0,
    running: null,
    waiting,
  } as const;
  const texts = [99, 100].map((ended) => timingText({ ...timing, ended }).replace(/\s/g, ' '));
  expect(texts).toEqual(['99 calls · waited a median of 1.00 ms (max 3.00 ms)', '100 calls · waited a median of 1.00 ms (p99 2.00 ms)']);
});

it('marks the await that took the time, and neither a short one nor one that only waits for it', () => {
  const trace = traceFromText(`
A: enter(f) enter(g) await(g) await(f,g) enter(h) await(h) resume(h) exit(h)                                                  resume(g) exit(g) resume(f) exit(f)`);
  const awaits = siteTimings(trace).filter(({ kind }) => kind === 'await');
  expect(awaits.map(({ name, isSlowest = false }) => [name, isSlowest]).sort()).toEqual([
    ['f', false],
    ['g', true],
    ['h', false],
  ]);
});
