// Fresh recordings for the rules. unit/analysis/ruleCorpus.test.ts judges the stored traces of all rule programs.

import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { collectFindings } from '../../src/analysis/rules/collectFindings.ts';
import { loadTrace } from '../../src/host/traces/loadTrace.ts';
import { nodes } from '../support/nodes.ts';
import { record } from './support/record.ts';
import { programs } from './support/runs.ts';

describe.each(nodes)('findings under Node $version', ({ path }) => {
  it.each(['full', 'watch'])('a program that only waits has no finding at the level %s, whatever it waits for', async (level) => {
    const { trace, code } = await record(['--level', level, 'waits.mjs'], { node: path, cwd: join(programs, 'waiting') });
    expect([code, collectFindings(loadTrace(trace).trace).map(({ id }) => id)]).toEqual([0, []]);
  });
});
