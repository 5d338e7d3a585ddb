// The severity and the related locations of findings, which the comments in the corpus don't announce.

import { expect, it } from 'vitest';
import { collectFindings } from '../../../src/analysis/rules/collectFindings.ts';
import { translateText } from '../../../src/text/translate.ts';
import { storedTrace } from '../../support/storedRuleTraces.ts';

it.each([
  ['an error leads back through an emitter, a tick and a timer', 'uncaught-exception/example.ts', 'error', [9, 14, 13]],
  ['an error of a worker is information if its creator handles it', 'uncaught-exception/handledByCreator.ts', 'information', []],
])('%s', (_name, program, severity, lines) => {
  const finding = collectFindings(storedTrace(program)).find(({ rule }) => program.startsWith(rule));
  expect([finding?.severity, finding?.related.map(({ location }) => location.line)]).toEqual([severity, lines]);
});

it('does not say that a promise was created at the call that returned it', () => {
  const [{ related }] = collectFindings(storedTrace('never-settled/libraryChain.cjs'));
  expect(related.map(({ location, message }) => [location.line, translateText(message)])).toEqual([[7, 'The promise was returned here']]);
});
