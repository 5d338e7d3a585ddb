// Further programs that can only partly be traced.

import { describe, expect, it } from 'vitest';
import { expectUnchanged, runBoth } from '../../e2e/support/runBoth.ts';
import { exportLines } from '../../e2e/support/runs.ts';
import { nodes } from '../../support/nodes.ts';

describe.each(nodes)('partly traced programs under Node $version', ({ path }) => {
  it('coverage through the inspector has the same ranges, after import', async () =>
    expectUnchanged(await runBoth(path, ['--no-warnings', 'gaps/inspectorCoverage.cjs', 'import'])));

  it('the trace reports that NODE_OPTIONS in an --env-file had no effect', async () => {
    const pair = await runBoth(path, ['--no-deprecation', 'nodeBehavior/optionsBehindShell.cjs']);
    expectUnchanged(pair);
    const lines = exportLines(pair.traced.trace);
    expect(lines.find(({ type }) => type === 'trace')?.gaps).toEqual([
      expect.stringContaining('NODE_OPTIONS in an --env-file had no effect'),
    ]);
  });
});
