// The lanes of a deadlock have the names that its message has.

import { expect, it } from 'vitest';
import { newViewOptions } from '../../../src/layout/rows.ts';
import { sourceOfTrace } from '../../support/sourceOfTrace.ts';
import { traceOfRun } from '../../support/storedRuns.ts';

const mutex = `export class Mutex {
  #last = Promise.resolve();
  runExclusive(job) { const result = this.#last.then(job); this.#last = result.catch(() => {}); return result; }
}`;
const shop = `import { Mutex } from 'async-mutex';
const stockLock = new Mutex(), ledgerLock = new Mutex();
const sleep = (ms) => new Promise((resolve) => setTimeout(resolve, ms));
async function sell() { await stockLock.runExclusive(async () => { await sleep(5); await ledgerLock.runExclusive(async () => {}); }); }
async function refund() { await ledgerLock.runExclusive(async () => { await sleep(5); await stockLock.runExclusive(async () => {}); }); }
await Promise.all([sell(), refund()]);`;

it('an anonymous job of a lock has the name of the function that has queued it', async () => {
  const files = {
    'shop.mjs': shop,
    'node_modules/async-mutex/package.json': '{"type":"module"}',
    'node_modules/async-mutex/index.js': mutex,
  };
  const source = sourceOfTrace(await traceOfRun({ files, args: ['--level=full', 'shop.mjs'] }));
  const [{ subject }] = (await source.runStory()).findings;
  const { rows } = await source.rows({ ...newViewOptions, subject });
  expect(rows.filter(({ item }) => item?.kind === 'task').map(({ label }) => label.split(' · ')[0])).toEqual(['sell', 'refund']);
});
