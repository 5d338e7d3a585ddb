// Which calls the picture of a failure has.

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
