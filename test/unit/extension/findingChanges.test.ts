// The line that says which findings are gone and which are new.

import { expect, it } from 'vitest';
import { describeChanges } from '../../../src/extension/runs/findingChanges.ts';

const race = { rule: 'read-await-write', severity: 'error', name: 'reserve', file: '/stock.ts' };
const hang = { rule: 'never-settled', severity: 'warning', name: '', file: '/pool.ts' };

it.for([
  ['whole', 'gone'],
  ['running', 'not seen again'],
  ['part', 'not seen again'],
] as const)('after a run that is %s, a missing finding is "%s"', ([extent, words]) => {
  expect(describeChanges([race], { findings: [hang], extent })).toBe(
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
  expect(describeChanges([race, race], { findings: [race], extent: 'whole' })).toBe('Since the last run · gone: error in reserve');
  expect(describeChanges([race], { findings: [race], extent: 'whole' })).toBe('The same findings as in the last run');
  expect(describeChanges([], { findings: [], extent: 'whole' })).toBeNull();
});
