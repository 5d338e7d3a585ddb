// How views show a finding that the program has declared as intended.

import { expect, it } from 'vitest';
import { collectFindings } from '../../../src/analysis/rules/collectFindings.ts';
import { sourceOfTrace } from '../../support/sourceOfTrace.ts';
import { storedTrace } from '../../support/storedRuleTraces.ts';

it.each([
  ['never-settled', 'warning', 'information'],
  ['deadlock', 'error', 'error'],
])('an intended finding of %s has the severity "%s" for "check", and "%s" in a view', async (rule, checked, shown) => {
  const stored = storedTrace(`${rule}/example.ts`);
  const node = {
    name: '',
    title: '',
    addresses: [],
    annotations: [],
    instances: [],
    traits: {},
    intended: [[rule, 'It is a demonstration.']],
  };
  const trace = { ...stored, threads: stored.threads.map((thread) => ({ ...thread, node: { ...node, ...thread.node } })) };
  const { findings } = await sourceOfTrace(trace).runStory();
  expect(collectFindings(trace).find((each) => each.rule === rule)?.severity).toBe(checked);
  expect(findings.find((each) => each.rule === rule)).toMatchObject({ severity: shown, isIntended: true });
});
