// `--instances` on each combination of a transport and a style of nodes.

import { it } from 'vitest';
import { expectGeneratedArrows } from '../../e2e/support/instanceArrows.ts';
import { nodes as versions } from '../../support/nodes.ts';

it.each(versions)('all generated clusters have no missing and no false arrow, under Node $version', ({ path }) =>
  expectGeneratedArrows(path, 1),
);
