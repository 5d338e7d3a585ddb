// A simulated run is the same with and without the tracer. The simulation replaces internals that differ between versions of Node.js.

import { it } from 'vitest';
import { nodes } from '../../support/nodes.ts';
import { expectSameRun } from '../support/sameSimulatedRun.ts';

it.each(nodes)('a run over ports is the same with a tracer, whose trace has each message, in Node.js $version', ({ path }) =>
  expectSameRun('ports', 'worker', 'a', path),
);
