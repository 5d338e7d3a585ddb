// A failed assertion is a wrong result, and no error that lacks a handler.

import { expect, it } from 'vitest';
import { collectFindings } from '../../../src/analysis/rules/collectFindings.ts';
import { translateText } from '../../../src/text/translate.ts';
import { storedTrace } from '../../support/storedRuleTraces.ts';

it.each([
  ['unhandled-rejection/assertion.ts', 'unhandled-rejection', /^A result is wrong/],
  ['deadlock/computedIndex.cjs', 'uncaught-exception', /^A result is wrong/],
  ['unhandled-rejection/example.ts', 'unhandled-rejection', /add a catch handler/],
])('in %s, the advice of %s matches %s', (program, name, advice) => {
  const { suggestion } = collectFindings(storedTrace(program)).find(({ rule }) => rule === name)!;
  expect(suggestion && translateText(suggestion)).toMatch(advice);
});
