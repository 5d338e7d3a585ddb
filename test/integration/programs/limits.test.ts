// A recording that keeps only its last seconds.

import { it } from 'vitest';
import { expectGaps } from '../../e2e/support/limitedRun.ts';
import { nodes } from '../../support/nodes.ts';
import { byEffort } from '../../support/thorough.ts';

// The time to keep must be much longer than it takes to end the threads, or it contains no messages.
it.each(nodes)('with --keep=5s, the trace reports its gaps and matches the remaining messages correctly, under Node $version', ({ path }) =>
  expectGaps('--keep=5s', 75, byEffort(300, 1600), path),
);
