// Further ways in which a debugger stops at the same lines and columns with and without the tracer.

import { describe, it } from 'vitest';
import { expectSameStops, furtherCases } from '../../e2e/debugger/sameStops.ts';
import { nodes } from '../../support/nodes.ts';

describe.each(nodes)('under Node $version, a traced program stops like an untraced one', ({ path }) => {
  it.each(furtherCases)('for %s', (name) => expectSameStops(path, name));
});
