// An installation without the native addon loses nothing of a test run.

import { symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { testsOf } from '../../../src/analysis/activities/tests.ts';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { makeFolder, root, run } from '../../e2e/support/runs.ts';
import { installWithoutAddon } from '../../e2e/support/withoutAddon.ts';
import { env } from '../../support/runners/checkRunner.ts';
import { onlyThorough } from '../../support/thorough.ts';

it.each(['forks', ...onlyThorough('threads')])('a run of Vitest in the pool %s loses nothing', async (pool) => {
  const cwd = makeFolder();
  symlinkSync(join(root, 'node_modules'), join(cwd, 'node_modules'), 'junction');
  writeFileSync(join(cwd, 'a.test.mjs'), "import { test } from 'vitest'; test('passes', async () => {});");
  const vitest = ['node_modules/vitest/vitest.mjs', 'run', '--no-cache', `--pool=${pool}`];
  const { code } = await run(process.execPath, [installWithoutAddon(), 'run', '--quiet', '--out', 'a.ctrace', ...vitest], { cwd, env });
  const { trace } = loadTrace(join(cwd, 'a.ctrace'));
  expect([code, testsOf(trace).length, trace.header.gaps, trace.header.lostAtMost]).toEqual([0, 1, [], 0]);
  expect(new Set(trace.threads.map(({ writeMode }) => writeMode))).toEqual(new Set(['buffered']));
});
