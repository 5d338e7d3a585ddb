// A debugger stops at the same lines and columns with and without the tracer.

import { describe, it } from 'vitest';
import { nodes } from '../../support/nodes.ts';
import { byEffort } from '../../support/thorough.ts';
import { without } from '../support/variants.ts';
import { expectSameStops, furtherCases } from './sameStops.ts';
import { steppingCases } from './steppingCases.ts';

/** Further examples of what the other cases check. */
const soakOnly = byEffort(
  [
    'stepping into the uses of a lock',
    'stepping into catch and finally',
    'stepping over for await',

    'stepping over the end of a body',
    'stepping out before an await',
    'stepping out of an awaited synchronous call',
    'stepping over an empty return',
    'stepping into a returned promise',
    'stepping over a return in try and finally',
    'stepping over a break in for await',
    'stepping into arrow functions',
    'stepping into a method',
    'stepping into Promise.all',
    'stepping into timers and output',
    'stepping over top-level awaits',
    'stepping in CommonJS',
    'stepping in a child process',
    'breakpoints in callbacks',
    'breakpoints in functions on one line',
    'an uncaught exception before an await',
    'an uncaught exception in a generator',
    'an uncaught exception in for await',
    'an uncaught exception in top-level code',
    'an uncaught exception in a listener',
    'stepping through handlers and events',
    'stepping into a generator',
    'stepping in a worker',
    'breakpoints on lines with only braces or a header',
    'an uncaught exception in a timer',
    'a caught exception',
    'a fatal exception, if all stop',
  ],
  [],
);

describe.each(nodes)('under Node $version, a traced program stops like an untraced one', ({ path }) => {
  it.each(without(Object.keys(steppingCases), [...soakOnly, ...furtherCases]))('for %s', (name) => expectSameStops(path, name));
});
