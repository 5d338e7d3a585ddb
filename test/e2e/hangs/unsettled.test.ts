// Top-level awaits that never settle: Node's warning shows the original source, and exit code and listeners are the same when traced.

import { describe, it } from 'vitest';
import { nodes } from '../../support/nodes.ts';
import { isThorough } from '../../support/thorough.ts';
import { expectSameEnd } from '../support/unsettledEnd.ts';

describe.each(nodes)('unsettled top-level await under Node $version', ({ path }) => {
  // A heap snapshot takes most of a second. It must not disturb an exit listener.
  it.each(['detached.mjs', 'listener.mjs', 'settles.mjs', 'typed.mts'])('%s ends the same way when traced', (name) =>
    expectSameEnd(name, path, isThorough || name === 'listener.mjs'),
  );
});
