// The next step fits the evidence of a run.

import { expect, it } from 'vitest';
import { collectFindings } from '../../../src/analysis/rules/collectFindings.ts';
import type { Trace } from '../../../src/model/trace/trace.ts';
import { chooseNextStep, type Evidence } from '../../../src/report/nextStep.ts';
import { storedTrace } from '../../support/storedRuleTraces.ts';

function stepOf(trace: Trace, evidence: Partial<Evidence> = {}) {
  const usual = { findings: collectFindings(trace), hasUnnamedTime: false, hasGrowingMemory: false, canExplore: true };
  return chooseNextStep(trace, { ...usual, ...evidence });
}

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

it('a stall leads to CPU samples or to nothing, because other recordings check no stalls', () => {
  const trace = storedTrace('event-loop-blocked/example.ts');
  expect(stepOf(trace)).toBeNull();
  expect(stepOf(trace, { hasUnnamedTime: true })).toMatchObject({ options: ['--profile'] });
});
