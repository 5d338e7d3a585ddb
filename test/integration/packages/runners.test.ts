// Test runners: the same results as untraced, user functions with their lines, tests as lanes. The soak has the whole matrix,
// without options. AVA and tap run with all options in failedTests.test.ts.

import { describe, it } from 'vitest';
import { root } from '../../e2e/support/runs.ts';
import { nodes } from '../../support/nodes.ts';
import { checkRunner } from '../../support/runners/checkRunner.ts';
import { ensureRunners } from '../../support/runners/packages.ts';
import { allOptions, jest, mocha, nodeTest, playwright, type Setup, vitest } from '../../support/runners/setups.ts';
import { onlyThorough } from '../../support/thorough.ts';

const withAllOptions = (setup: Setup): Setup => ({ ...setup, options: allOptions });

describe('a traced test run has the same results, and records its tests and functions', () => {
  it.each(nodes)('with node:test on Node $version', ({ path }) => checkRunner(nodeTest, root, path));

  it.each(['forks', ...onlyThorough('vmThreads')])('with all options and Vitest in the pool %s', (pool) =>
    checkRunner(withAllOptions(vitest(`--pool=${pool}`)), root),
  );

  it.each([
    ['node:test', nodeTest],
    ['Jest', jest('babel-jest', '--runInBand')],
    ['Mocha', mocha()],
    ['Playwright Test', playwright('module')],
  ])('with all options and %s', (_name, setup) => checkRunner(withAllOptions(setup), ensureRunners('current')));
});
