// Messages on the pipes of several children.

import { it } from 'vitest';
import { expectPrintedMessages } from '../../e2e/support/printedMessages.ts';
import { nodes } from '../../support/nodes.ts';

it.each(nodes)('the trace of stdio.mjs has exactly the messages that it prints, under Node $version', ({ path }) =>
  expectPrintedMessages('stdio.mjs', 'full', path),
);
