// Which calls the picture of a failure has, and what they are called.

import { expect, it } from 'vitest';
import { newViewOptions } from '../../../src/layout/rows.ts';
import { sourceOfTrace } from '../../support/sourceOfTrace.ts';
import { traceOfRun } from '../../support/storedRuns.ts';

const program = `const mailServer = Promise.withResolvers();
async function sendMail() { await mailServer.promise; throw new Error('no address'); }
async function saveUser() { await null; void sendMail(); }
async function main() { await saveUser(); await new Promise(() => {}); }
void main();
setTimeout(function unrelated() { mailServer.resolve(); }, 20);`;

it('has the call that started the failed one although it has ended, and not the callback after which Node.js reported it', async () => {
  const source = sourceOfTrace(await traceOfRun({ files: { 'app.mjs': program }, args: ['--level', 'full', 'app.mjs'] }));
  const { subject } = (await source.runStory()).findings.find(({ rule }) => rule === 'unhandled-rejection');
  const { rows, swimLanes } = await source.rows({ ...newViewOptions, subject });
  expect(rows.slice(1).map(({ label }) => label)).toEqual(['main', 'saveUser', 'sendMail']);
  expect(swimLanes.picture.steps.flatMap(({ effects }) => effects)).toContain('calls sendMail');
});

const deadlock = `const pause = () => new Promise((resolve) => setTimeout(resolve, 20));
async function sell() { await navigator.locks.request('stock', async () => { await pause(); await navigator.locks.request('ledger', () => {}); }); }
async function refund() { await navigator.locks.request('ledger', async () => { await pause(); await navigator.locks.request('stock', () => {}); }); }
await Promise.all([sell(), refund()]);`;

it('names the lanes of a deadlock as its text names the parties', async () => {
  const source = sourceOfTrace(await traceOfRun({ files: { 'app.mjs': deadlock }, args: ['--level', 'full', 'app.mjs'] }));
  const { subject } = (await source.runStory()).findings.find(({ rule }) => rule === 'deadlock');
  const { rows, swimLanes } = await source.rows({ ...newViewOptions, subject });
  expect(rows.slice(1).map(({ label }) => label.split(' ')[0])).toEqual(['sell', 'sell', 'refund', 'refund']);
  expect(swimLanes.picture.cycle.map(({ text }) => text).sort()).toEqual(['for refund', 'for sell']);
});
