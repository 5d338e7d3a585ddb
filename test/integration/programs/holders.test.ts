// A heap snapshot of a program with very many waits.

import { expect, it } from 'vitest';
import { observationsOf } from '../../../src/analysis/observations.ts';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { recordSource } from '../../e2e/support/record.ts';

it('the holders of 1,000 waits for one emitter are found', async () => {
  const source = `const { EventEmitter, once } = require('node:events');
globalThis.bus = new EventEmitter().setMaxListeners(0);
async function wait() { await once(bus, 'ready'); }
globalThis.again = wait;
for (let count = 0; count < 1000; count++) wait();`;
  const { trace } = loadTrace((await recordSource('app.cjs', source, ['--level', 'full'], { takesHeapSnapshot: true })).trace);
  const holders = observationsOf(trace, 'holder');
  expect(holders.length).toBeGreaterThanOrEqual(1000);
  expect([...new Set(holders.map(({ holder, variable, event }) => `${holder} ${variable} ${event}`))]).toEqual(['listener bus ready']);
});
