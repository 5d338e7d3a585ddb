// The next step fits the evidence of a run.

import { expect, it } from 'vitest';
import { stepOf } from '../../support/nextSteps.ts';
import { storedTrace } from '../../support/storedRuleTraces.ts';

it('a passing run whose calls overlapped on a file says so in its step, without an all-clear', () => {
  expect(stepOf(storedTrace('overlapping-writes/quiet.ts'))).toEqual({
    kind: 'explore',
    reason: 'Calls overlapped on shared data at quiet.ts:7. Whether that can do harm is unknown.',
  });
});

it('a race leads to the history of its line if no search can start the program', () => {
  const trace = storedTrace('overlapping-writes/example.ts');
  expect(stepOf(trace)).toEqual({ kind: 'explore' });
  expect(stepOf(trace, { canExplore: false })).toMatchObject({ kind: 'history', location: { line: 7 } });
});

it('a lost update in a program that passes leads to its values, because a search would find no failure', () => {
  expect(stepOf(storedTrace('read-await-write/example.ts'))).toMatchObject({ options: ['--variables'] });
});

it('a stall leads to CPU samples or to nothing, because other recordings check no stalls', () => {
  const trace = storedTrace('event-loop-blocked/example.ts');
  expect(stepOf(trace)).toBeNull();
  expect(stepOf(trace, { hasUnnamedTime: true })).toMatchObject({ options: ['--profile'] });
});

it.each([
  ['a failed test', 'test-failed/example.ts', ['--variables']],
  ['an error whose finding names its cause', 'transaction-left-open/example.ts', undefined],
  ['a request that a passing test has made fail', 'request-failed/passingTest.mjs', undefined],
])('values are offered only for a failure without a known cause: %s', (_, program, options) => {
  expect(stepOf(storedTrace(program))).toEqual(options ? expect.objectContaining({ options }) : null);
});

it('a passing run whose retry has repeated an effect leads to the search for retries', () => {
  expect(stepOf(storedTrace('repeated-job/corrected.ts'))).toEqual({ kind: 'retry' });
});
