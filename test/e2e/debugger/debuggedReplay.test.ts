// `replay --debug` runs in a copy, and stops at the breakpoints in the user's own files.

import { it } from 'vitest';
import { expectBreakpoints } from '../support/debuggedReplay.ts';

it('debugging a test hits the breakpoints in the real files, and changes none of them', () => expectBreakpoints([], []));
