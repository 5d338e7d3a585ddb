// A simulated run of several processes over TLS is the same with and without the tracer.

import { it } from 'vitest';
import { expectSameRun } from '../../e2e/support/sameSimulatedRun.ts';
import { nodes } from '../../support/nodes.ts';

it.each(nodes)('a run over tls is the same with a tracer, whose trace has each message, in Node.js $version', ({ path }) =>
  expectSameRun('tls', 'tls', 'ab', path),
);
