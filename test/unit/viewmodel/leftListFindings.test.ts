// The list of what is left, beside the findings of a run.

import { expect, it } from 'vitest';
import { collectFindings } from '../../../src/analysis/rules/collectFindings.ts';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { leftListOf } from '../../../src/viewmodel/run/leftList.ts';
import { storedPathOf } from '../../support/storedRuleTraces.ts';

it('leaves out a wait that a finding reports, if the heap snapshot names no holder', () => {
  const { trace } = loadTrace('test/fixtures/releases/8a0aa10a/full.ctrace');
  const waits = (findings: Parameters<typeof leftListOf>[2]) =>
    leftListOf(trace, null, findings).entries.filter(({ kind }) => kind === 'wait');
  expect(waits([])).toMatchObject([{ hasHolder: true, isAbandoned: true }]);
  expect(waits(collectFindings(trace))).toEqual([]);
});

it('folds what a stopped server keeps open, but not what keeps another program open', () => {
  const reasonIn = (program: string) => leftListOf(loadTrace(storedPathOf(program)).trace, null).foldedBecause;
  expect(JSON.stringify(reasonIn('keeps-process-open/servingWithPool.ts'))).toContain('A server keeps');
  expect(reasonIn('keeps-process-open/stopped.ts')).toBeUndefined();
});
