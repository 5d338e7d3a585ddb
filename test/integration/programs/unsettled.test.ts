// Further top-level awaits that never settle.

import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { describe, it } from 'vitest';
import { programs } from '../../e2e/support/runs.ts';
import { expectSameEnd } from '../../e2e/support/unsettledEnd.ts';
import { without } from '../../e2e/support/variants.ts';
import { nodes } from '../../support/nodes.ts';
import { byEffort, isThorough } from '../../support/thorough.ts';

/** e2e/hangs/unsettled.test.ts has them. */
const elsewhere = ['detached.mjs', 'listener.mjs', 'settles.mjs', 'typed.mts'];

/** Further examples of what the other cases check. */
const soakOnly = byEffort(['code.mjs', 'expression.mjs', 'iteration.mjs', 'twice.mjs', 'dynamic.mjs'], []);

describe.each(nodes)('unsettled top-level await under Node $version', ({ path }) => {
  it.each(without(readdirSync(join(programs, 'unsettled')), [...elsewhere, ...soakOnly]))('%s ends the same way when traced', (name) =>
    expectSameEnd(name, path, isThorough || name === 'failing.mjs'),
  );
});
