// Programs that start many processes or fill their stack behave the same when traced.

import { describe, expect, it } from 'vitest';
import { expectSameBehavior } from '../../e2e/support/sameBehavior.ts';
import { nodes } from '../../support/nodes.ts';

describe.each(nodes)('under Node $version', ({ path, version }) => {
  it('processItself.mjs behaves the same when traced', async () => {
    await expectSameBehavior(path, 'nodeBehavior', 'processItself.mjs');
  });

  // In Node 22, calling a promise hook on a full stack throws, which is reported as an uncaught exception.
  if (version !== '22')
    it('recursion.mjs behaves the same when traced', async () => {
      // V8's reports of stack overflows depend on the size of the stack frames, and quote the instrumented source.
      expect((await expectSameBehavior(path, 'hardened', 'recursion.mjs', (ending) => ({ ...ending, stderr: '' }))).code).toBe(0);
    });
});
