// Test runners: the same results as untraced, user functions with their lines, tests as lanes. The soak has the whole matrix.

import { describe, it } from 'vitest';
import { root } from '../../e2e/support/runs.ts';
import { nodes } from '../../support/nodes.ts';
import { checkRunner } from '../../support/runners/checkRunner.ts';
import { nodeTest, vitest } from '../../support/runners/setups.ts';
import { onlyThorough } from '../../support/thorough.ts';

describe('a traced test run has the same results, and records its tests and functions', () => {
  it.each(['forks', ...onlyThorough('vmThreads')])('with Vitest in the pool %s', (pool) => checkRunner(vitest(`--pool=${pool}`), root));

  it.each(nodes)('with node:test on Node $version', ({ path }) => checkRunner(nodeTest, root, path));
});
