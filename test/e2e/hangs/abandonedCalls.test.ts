// What the heap snapshot at the exit says about several calls at one line.

import { expect, it } from 'vitest';
import { findLeft } from '../../../src/analysis/left/findLeft.ts';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { translateText } from '../../../src/text/translate.ts';
import { recordSource } from '../support/record.ts';

it('speaks of the promises of several calls in the plural', async () => {
  const source = `async function wait() { await new Promise(() => {}); }
    async function main() { await Promise.all([wait(), wait()]); }
    globalThis.kept = main();`;
  const { trace } = await recordSource('app.cjs', source, ['--level=full'], { takesHeapSnapshot: true });
  const messages = findLeft(loadTrace(trace).trace).map(({ message }) => translateText(message));
  expect(messages).toContain('2 calls of wait still wait. Nothing can settle their promises any more.');
});
