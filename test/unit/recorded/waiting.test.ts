// Waiting is no finding. unit/analysis/ruleCorpus.test.ts judges the stored traces of all rule programs.

import { expect, it } from 'vitest';
import { collectFindings } from '../../../src/analysis/rules/collectFindings.ts';
import { programFiles, traceOfRun } from '../../support/storedRuns.ts';

it.each(['full', 'watch'])('a program that only waits has no finding at the level %s, whatever it waits for', async (level) => {
  const trace = await traceOfRun({ files: programFiles('waiting', 'waits.mjs'), args: ['--level', level, 'waits.mjs'] });
  expect([trace.header.ended?.code, collectFindings(trace).map(({ id }) => id)]).toEqual([0, []]);
});
