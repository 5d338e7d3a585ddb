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

it('a late listener is a warning if it has missed messages or the only event, or if its loop never ends', () => {
  const severities = (program: string) =>
    collectFindings(storedTrace(`late-listener/${program}`)).map(({ location, severity }) => `${location?.line} ${severity}`);
  expect(severities('listeners.mjs').sort()).toEqual(['15 warning', '21 warning', '38 warning', '50 warning']);
  expect(severities('example.ts')).toEqual(['8 warning']);
});

it('a finding at an await leads to the late listener, and one at the listener does not repeat its line', () => {
  const findings = collectFindings(storedTrace('late-listener/listeners.mjs'));
  const lines = findings.map(({ location, related }) => [location?.line, related.map((each) => each.location.line)]);
  expect(Object.fromEntries(lines)).toEqual({ 15: [16], 21: [22], 38: [], 50: [] });
});
