// A program that already has an `AbortSignal` is not told to use one.

import { expect, it } from 'vitest';
import { collectFindings } from '../../../src/analysis/rules/collectFindings.ts';
import { translateText } from '../../../src/text/translate.ts';
import { storedTrace } from '../../support/storedRuleTraces.ts';

it.each([
  ['report', 'a race with a timer', /^Cancel the work at the timeout with an AbortSignal/],
  ['search', 'AbortSignal.timeout', /^Pass the signal to each wait/],
])('the advice for %s fits its limit, which is %s', (call, _, advice) => {
  const { suggestion } = collectFindings(storedTrace('continues-after-timeout/effects.ts')).find(({ name }) => name === call)!;
  expect(translateText(suggestion!)).toMatch(advice);
});
