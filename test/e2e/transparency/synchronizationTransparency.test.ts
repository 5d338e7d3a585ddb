// Patched synchronization APIs, such as Atomics and AbortController, look and behave the same when traced.

import { describe, expect, it } from 'vitest';
import { nodes } from '../../support/nodes.ts';
import { record } from '../support/record.ts';
import { programs, run } from '../support/runs.ts';

describe.each(nodes)('synchronization APIs under Node $version', ({ path }) => {
  it('a program cannot detect that Atomics, Promise and AbortController are patched', async () => {
    const cwd = `${programs}/synchronization`;
    const plain = await run(path, ['observableState.mjs'], { cwd });
    expect(plain.code).toBe(0);
    const { trace: _, ...traced } = await record(['observableState.mjs'], { node: path, cwd, takesHeapSnapshot: true });
    expect(traced).toEqual(plain);
  });
});
