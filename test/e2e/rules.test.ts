// The programs in test/programs/rules have exactly the findings that their comments announce.

import { expect, it } from 'vitest';
import { checkProgram, corpus } from '../support/ruleCorpus.ts';

it.each(corpus)('%s has exactly the findings that its comments announce', async (program) => {
  expect(await checkProgram(program)).toMatchObject({ missed: [], unexpected: [] });
});
