// `replay --debug` with a simulated cluster and a trace.

import { it } from 'vitest';
import { expectBreakpoints } from '../../e2e/support/debuggedReplay.ts';

it('debugging a traced cluster hits the breakpoints in the real files, and changes none of them', () =>
  expectBreakpoints(['--faults=all'], ['--trace=run.ctrace']));
