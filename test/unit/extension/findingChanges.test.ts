// The line that says which findings are gone and which are new.

import { expect, it } from 'vitest';
import { describeChanges } from '../../../src/extension/runs/findingChanges.ts';

const race = { rule: 'read-await-write', name: 'reserve', file: '/stock.ts' };
const hang = { rule: 'never-settled', name: '', file: '/pool.ts' };

it.for([
  ['whole', 'gone'],
  ['running', 'not seen again'],
  ['part', 'not seen again'],
] as const)('after a run that is %s, a missing finding is "%s"', ([extent, words]) => {
  expect(describeChanges([race], { findings: [hang], extent })).toBe(
    `Since the last run · ${words}: read-await-write in reserve · new: never-settled`,
  );
});

it('counts the findings of one function, and says nothing if there never were any', () => {
  expect(describeChanges([race, race], { findings: [race], extent: 'whole' })).toBe(
    'Since the last run · gone: read-await-write in reserve',
  );
  expect(describeChanges([race], { findings: [race], extent: 'whole' })).toBe('The same findings as in the last run');
  expect(describeChanges([], { findings: [], extent: 'whole' })).toBeNull();
});
