// Stack traces and call sites are the same when traced, byte for byte.
// No program prints a stack while two of its timers can be due together: Node.js would add the frame `runNextTicks` only in some runs.

import { describe, expect, it } from 'vitest';
import { nodes } from '../../support/nodes.ts';
import { byEffort } from '../../support/thorough.ts';
import { expectSameBehavior, groupsIn } from '../support/sameBehavior.ts';

/** Further examples of what the other cases check. */
const soakOnly = byEffort(
  ['fileErrors.cjs', 'workerStreams.mjs', 'children.mjs', 'process.mjs', 'aborts.cjs', 'files.mjs', 'threads.mjs'],
  [],
);

/** `network.mjs` is last, because `fetch` leaves timers behind, which could be due together with those of a later program. */
const groups = ['evaluated.mjs callSites.mjs ownHooks.mjs timers.mjs limits.mjs network.mjs'];

describe.each(nodes)('stack traces under Node $version', ({ path }) => {
  it.each(groupsIn('stacks', groups, soakOnly))('the stack traces of %s are the same when traced', async (group) => {
    expect((await expectSameBehavior(path, 'stacks', group)).stdout).toContain('    at ');
  });
});
