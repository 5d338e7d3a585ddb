// The programs in test/programs/rules have exactly the findings that their comments announce.

import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { collectFindings } from '../../src/analysis/findings.ts';
import { loadTrace } from '../../src/host/loadTrace.ts';
import { nodes } from '../support/nodes.ts';
import { checkProgram, corpus } from '../support/ruleCorpus.ts';
import { isCausedBySlowMachine } from '../support/slowMachine.ts';
import { record } from './support/record.ts';
import { programs } from './support/runs.ts';

describe.each(nodes)('findings under Node $version', ({ path }) => {
  it.each(corpus)('%s has exactly the findings that its comments announce', async (program) => {
    expect(await checkProgram(program, path, isCausedBySlowMachine)).toMatchObject({ missed: [], unexpected: [] });
  });

  it.each(['full', 'watch'])('a program that only waits has no finding at the level %s, whatever it waits for', async (level) => {
    const { trace, code } = await record(['--level', level, 'waits.mjs'], { node: path, cwd: join(programs, 'waiting') });
    expect([code, collectFindings(loadTrace(trace).trace).map(({ id }) => id)]).toEqual([0, []]);
  });
});
