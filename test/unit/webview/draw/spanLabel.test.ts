// The text in the box of an activity.

import { expect, it } from 'vitest';
import { spanCode } from '../../../../src/model/codes.ts';
import { spanLabel } from '../../../../webview/draw/drawSpans.ts';

it.each([
  ['request', 'unknown', '? load'],
  ['imported', 'unknown', 'load'],
  ['imported', 'failed', '✗ load'],
] as const)('a span of the kind %s with the outcome %s is labeled “%s”', (kind, outcome, label) => {
  expect(spanLabel(spanCode[kind], outcome, 'load')).toBe(label);
});
