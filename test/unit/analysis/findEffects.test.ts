// What code led to.

import { expect, it } from 'vitest';
import { blocksOf } from '../../../src/analysis/blocks/blocks.ts';
import { findEffects } from '../../../src/analysis/causes/findEffects.ts';
import { traceFromText } from '../../support/traceFromText.ts';

it.each([
  ['a timer that it has set', 'init(u,Timeout)', 1],
  ['no callback of a handle whose creation was not recorded', '', 0],
])('code leads to %s', (_, creation, count) => {
  const trace = traceFromText(`A: init(t,FSREQCALLBACK) before(t) ${creation} after(t) before(u) other after(u) exit`);
  const block = blocksOf(trace)[0][1];
  const code = { start: { block, atNs: trace.slices.startNs.at(block) }, toNs: trace.slices.endNs.at(block), slice: block };
  expect(findEffects(trace, code)).toHaveLength(count);
});
