// What the report of a search says about calls that wait.

import { expect, it } from 'vitest';
import type { ExplorationVerdict } from '../../../src/model/schedule/report.ts';
import { scheduleSearchReport } from '../../../src/report/scheduleSearch.ts';

function linesOf(outcome: ExplorationVerdict) {
  return scheduleSearchReport({
    ...outcome,
    version: 1,
    runs: 5,
    orders: 2,
    durationMs: 1,
    isCanceled: false,
    doubts: [],
    file: null,
    servers: [],
  }).flat();
}

it('names the lines at which passed runs have left calls waiting, and is then no plain success', () => {
  const [verdict, note] = linesOf({
    kind: 'noFailure',
    unconfirmed: 0,
    error: null,
    leftWaiting: { runs: 3, places: ['a.js:3', 'a.js:4'] },
  });
  expect(verdict).toMatchObject({ text: expect.stringContaining('No failure in 5 schedules'), emphasis: 'heading' });
  expect(note).toEqual({ text: 'In 3 schedules, the program ended with calls still waiting, which may be intentional: a.js:3, a.js:4.' });
});

it.each([true, false])('suggests --in-place only if no deadlock explains the failure (hasDeadlock: %s)', (hasDeadlock) => {
  const lines = linesOf({ kind: 'alwaysFails', error: 'Error', output: '', passesUnscheduled: false, hasDeadlock });
  expect(lines.some(({ text }) => text.includes('--in-place'))).toBe(!hasDeadlock);
});
