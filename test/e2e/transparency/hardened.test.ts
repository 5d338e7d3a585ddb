// Programs that restrict the tracer, for example with frozen built-in objects, behave the same when traced.

import { describe, expect, it } from 'vitest';
import { nodes } from '../../support/nodes.ts';
import { expectUnchanged, runBoth } from '../support/runBoth.ts';
import { expectSameBehavior, groupsIn } from '../support/sameBehavior.ts';

describe.each(nodes)('restricted programs under Node $version', ({ path }) => {
  // integration/programs/sameBehavior.test.ts has recursion.mjs.
  it.each(groupsIn('hardened', ['hooks.mjs frozen.mjs'], ['recursion.mjs', 'everyBuiltIn.mjs']))(
    '%s behaves the same when traced',
    async (group) => {
      expect((await expectSameBehavior(path, 'hardened', group)).code).toBe(0);
    },
  );

  it.each(['--level=full', '--level=watch', '--variables', '--instances=Account'])(
    'with %s, the tracer enters no built-in that the program has replaced',
    async (option) => {
      const pair = await runBoth(path, ['hardened/everyBuiltIn.mjs'], [option]);
      expect(pair.untraced.stdout).toContain('"own iterator"');
      expectUnchanged(pair);
    },
  );
});
