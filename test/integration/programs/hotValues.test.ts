// `--variables` leaves each kind of expression as it is when it is hot.

import { it } from 'vitest';
import { expectUnchangedValues } from '../../e2e/support/unchangedValues.ts';
import { nodes } from '../../support/nodes.ts';

it.each(nodes)('hot code has the same errors and names, and runs no getter or trap, on $version', ({ path }) =>
  expectUnchangedValues(path, 1),
);
