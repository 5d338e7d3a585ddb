// Further programs that must have the same output and exit code with the module loader as without it.

import { describe, it } from 'vitest';
import { sharedBundles } from '../../e2e/tracer/loading/programs.ts';
import { expectSameOutput, furtherCases } from '../../e2e/tracer/loading/sameOutput.ts';
import { nodes } from '../../support/nodes.ts';
import { byEffort } from '../../support/thorough.ts';

describe.each(nodes)('the module loader, under Node $version', (node) => {
  it.each(furtherCases)('runs %s as without the tracer', async (name) => {
    await expectSameOutput(node, sharedBundles(), name, byEffort(['cold'], ['cold', 'warm']));
  });
});
