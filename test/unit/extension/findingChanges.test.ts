// The line that says which findings are gone and which are new.

import { expect, it } from 'vitest';
import { findUncalledFunctions } from '../../../src/analysis/workload/exercisedFunctions.ts';
import { describeChanges } from '../../../src/extension/runs/findingChanges.ts';
import { hasReached, keyOfFinding } from '../../../src/report/recurrence.ts';
import { storedTrace } from '../../support/storedRuleTraces.ts';

const race = { rule: 'read-await-write', severity: 'error', name: 'reserve', file: '/stock.ts' };
const hang = { rule: 'never-settled', severity: 'warning', name: '', file: '/pool.ts' };
const reached = [keyOfFinding(race)];

it.for([
  ['whole', 'gone'],
  ['running', 'not seen again'],
  ['part', 'not seen again'],
] as const)('after a run that is %s, a missing finding is "%s"', ([extent, words]) => {
  expect(describeChanges([race], { findings: [hang], extent, reached })).toBe(
    `Since the last run · ${words}: error in reserve · new: warning in pool.ts`,
  );
});

it.for([
  ['overlap', 'gone'],
  ['call', 'not seen again'],
] as const)('in a server that still runs, a race whose function has had the condition "%s" is "%s"', ([condition, words]) => {
  const exercised = [{ file: race.file, name: race.name, condition }];
  expect(describeChanges([{ ...race, recursWith: 'overlap' }], { findings: [], extent: 'running', exercised })).toBe(
    `Since the last run · ${words}: error in reserve`,
  );
});

it('counts the findings of one function, and says nothing if there never were any', () => {
  expect(describeChanges([race, race], { findings: [race], extent: 'whole', reached })).toBe('Since the last run · gone: error in reserve');
  expect(describeChanges([race], { findings: [race], extent: 'whole' })).toBe('The same findings as in the last run');
  expect(describeChanges([], { findings: [], extent: 'whole' })).toBeNull();
});

it('a script that has ended well proves nothing about code that it has not run', () => {
  expect(describeChanges([race], { findings: [], extent: 'whole', reached: [] })).toContain('not seen again: error in reserve');

  const trace = storedTrace('read-await-write/corrected.ts');
  const [file] = Object.keys(findUncalledFunctions(trace));
  const source = trace.tasks.source.map((each) => (trace.strings[trace.sources.name[each]] === 'deposit' ? 0 : each));
  const withoutCalls = findUncalledFunctions({ ...trace, tasks: { ...trace.tasks, source } });
  expect(hasReached(findUncalledFunctions(trace), { file, name: 'deposit' })).toBe(true);
  expect(hasReached(withoutCalls, { file, name: 'deposit' })).toBe(false);
  expect(hasReached(withoutCalls, { file, name: 'removedByTheFix' })).toBe(true);
  expect(hasReached(withoutCalls, { file: '/notLoaded.ts', name: 'deposit' })).toBe(false);
});
