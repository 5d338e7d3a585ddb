// Stack traces and call sites are the same when traced, byte for byte.
// No program prints a stack while two of its timers can be due together: Node.js would add the frame `runNextTicks` only in some runs.

import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { nodes } from '../support/nodes.ts';
import { byEffort } from '../support/thorough.ts';
import { record } from './support/record.ts';
import { programs, run } from './support/runs.ts';
import { without } from './support/variants.ts';

const folder = join(programs, 'stacks');

/** Further examples of what the other cases check. */
const soakOnly = byEffort(
  ['fileErrors.cjs', 'workerStreams.mjs', 'children.mjs', 'process.mjs', 'aborts.cjs', 'files.mjs', 'threads.mjs'],
  [],
);

describe.each(nodes)('stack traces under Node $version', ({ path }) => {
  it.each(without(readdirSync(folder), soakOnly))('the stack traces of %s are the same when traced', async (name) => {
    const untraced = await run(path, [name], { cwd: folder });
    const { trace: _trace, ...traced } = await record([name], { node: path, cwd: folder });
    expect(traced).toEqual(untraced);
    expect(untraced.stdout).toContain('    at ');
  });
});
