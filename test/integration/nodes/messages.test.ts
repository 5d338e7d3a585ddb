// The tracer patches internals of ports, IPC channels and HTTP that differ between the versions of Node.js.

import { it } from 'vitest';
import { expectPrintedMessages } from '../../e2e/support/printedMessages.ts';
import { nodes } from '../../support/nodes.ts';

it.each(nodes)('a trace has exactly the messages that its programs print, on Node $version', ({ path }) =>
  expectPrintedMessages('ports.mjs ipc.mjs http.mjs', 'full', path),
);
