// A program whose stack overflows inside the tracer, at the level with the most records.

import { it } from 'vitest';
import { expectRecordingAfterOverflows } from '../../e2e/support/overflow.ts';

it('the recording at level full continues after stack overflows, and counts the lost records', () =>
  expectRecordingAfterOverflows('full', 'mapped'));
