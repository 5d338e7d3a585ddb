// A failing route gets its error and its line, in the usual ways of each framework. The soak test `servers` covers Next.js.

import { join } from 'node:path';
import { expect, it } from 'vitest';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { record } from '../../e2e/support/record.ts';
import { root, run } from '../../e2e/support/runs.ts';
import { compareFailures } from '../../support/announcedFailures.ts';

const cwd = join(root, 'test/packages/frameworks/programs');

it.each(['express.mjs', 'fastify.mjs', 'koa.mjs', 'hono.mjs', 'nest.ts'])('%s has the announced failures', async (program) => {
  const traced = await record([program], { cwd, node: process.execPath });
  const { found, announced } = compareFailures(loadTrace(traced.trace).trace, [join(cwd, program)]);
  expect(found).toEqual(announced);
  // Node.js can't run decorators.
  if (program.endsWith('.mjs')) expect(traced.stdout).toBe((await run(process.execPath, [program], { cwd })).stdout);
});
