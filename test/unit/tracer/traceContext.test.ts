// The header `traceparent`, against section 3.2 of W3C Trace Context.

import type { IncomingMessage } from 'node:http';
import { expect, it } from 'vitest';
import { traceIdOf } from '../../../src/tracer/features/requests/traceContext.ts';

const id = '0123456789abcdef0123456789abcdef';
const parent = '0123456789abcdef';

it.each([
  [`00-${id}-${parent}-01`, id],
  [`01-${id}-${parent}-01-more`, id],
  [`00-${id}-${parent}-01-more`, ''],
  [`00-${id}-${'0'.repeat(16)}-01`, ''],
  [`00-${'0'.repeat(32)}-${parent}-01`, ''],
  [`ff-${id}-${parent}-01`, ''],
])('%s has the trace id "%s"', (header, expected) => {
  expect(traceIdOf({ rawHeaders: ['Traceparent', header] } as IncomingMessage)).toBe(expected);
});
