// The severity and the related locations of findings, which the comments in the corpus don't announce.

import { expect, it } from 'vitest';
import { findingsOf } from '../support/ruleCorpus.ts';

it.each([
  ['an error leads back through an emitter, a tick and a timer', 'uncaught-exception/example.ts', 'error', [9, 14, 13]],
  ['an error of a worker is information if its creator handles it', 'uncaught-exception/handledByCreator.ts', 'information', []],
])('%s', async (_name, program, severity, lines) => {
  const finding = (await findingsOf(program, process.execPath)).find(({ rule }) => program.startsWith(rule));
  expect([finding?.severity, finding?.related.map(({ location }) => location.line)]).toEqual([severity, lines]);
});
