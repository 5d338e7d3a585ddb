// Stack traces and call sites are the same when traced, byte for byte.

import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { nodes } from '../support/nodes.ts';
import { byEffort } from '../support/thorough.ts';
import { record } from './support/record.ts';
import { type Ending, programs, run } from './support/runs.ts';
import { without } from './support/variants.ts';

const folder = join(programs, 'stacks');

/**
 * If two timers are due in the same pass of the event loop, the stack of the first one's callbacks has an additional Node frame,
 * `runNextTicks`. The second timer may be the tracer's (docs/differences.md). The test tries again if only one run has this frame.
 */
const maxAttempts = 6;

interface Pair {
  readonly untraced: Ending;
  readonly traced: Ending;
}

async function runBoth(name: string, node: string): Promise<Pair> {
  const untraced = await run(node, [name], { cwd: folder });
  const { trace: _trace, ...traced } = await record([name], { node, cwd: folder });
  return { untraced, traced };
}

function hasTimerDifference({ untraced, traced }: Pair): boolean {
  const count = (text: string): number => text.split('runNextTicks').length;
  return count(untraced.stdout) !== count(traced.stdout);
}

/** Further examples of what the other cases check. */
const soakOnly = byEffort(
  ['fileErrors.cjs', 'workerStreams.mjs', 'children.mjs', 'process.mjs', 'aborts.cjs', 'files.mjs', 'threads.mjs'],
  [],
);

describe.each(nodes)('stack traces under Node $version', ({ path }) => {
  it.each(without(readdirSync(folder), soakOnly))('the stack traces of %s are the same when traced', async (name) => {
    let pair = await runBoth(name, path);
    for (let tries = 1; tries < maxAttempts && hasTimerDifference(pair); tries++) pair = await runBoth(name, path);
    expect(pair.traced).toEqual(pair.untraced);
    expect(pair.untraced.stdout).toContain('    at ');
  });
});
