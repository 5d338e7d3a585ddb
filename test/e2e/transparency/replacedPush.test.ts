// Node.js builds the result of `path.join` with the program's `Array.prototype.push`, so the tracer must not use it.

import { expect, it } from 'vitest';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { recordSource } from '../support/record.ts';

it('loses no records of a program that has replaced the push of arrays', async () => {
  const source = `Array.prototype.push = function () {};
    async function tick() { await new Promise((done) => setTimeout(done, 60)); }
    (async () => { for (let count = 0; count < 6; count++) await tick(); })();`;
  const { trace } = await recordSource('app.cjs', source, ['--level=full']);
  expect(loadTrace(trace).trace.header.gaps).toEqual([]);
});
