// Checking a run that is too long to be loaded as a whole.

import { join } from 'node:path';
import { expect, it } from 'vitest';
import { checkRun } from '../../../src/cli/check/checkRun.ts';
import { replayRun } from '../../../src/host/traces/loadTrace.ts';
import { readRecordedRun } from '../../../src/host/traces/readRecordedRun.ts';
import { makeFolder } from '../../unit/cli/commandLine.ts';
import { runCliHere } from '../support/runCliHere.ts';

const program = `process.on('unhandledRejection', () => {});
const fail = (message) => { Promise.reject(new Error(message)); return new Promise(setImmediate); };
async function work() { await null; }
await fail('early');
await fail('twice');
for (let call = 0; call < 10_000; call++) await work();
await fail('twice');`;

it('check reports the findings of all excerpts of a long run, each once', async () => {
  const folder = makeFolder({ 'app.mjs': program });
  const path = join(folder, 'a.ctrace');
  // A small limit makes the sections short.
  await runCliHere(folder, 'run', '--quiet', '--limit', '1MB', '--out', path, 'app.mjs');
  const { report, trace } = checkRun(readRecordedRun(path), 20_000, (part) => replayRun(path, part));
  expect(trace.header.excerpt?.fromNs).toBeGreaterThan(0);
  expect(report.missing).toEqual([]);
  expect(report.findings.filter(({ rule }) => rule === 'unhandled-rejection')).toMatchObject([
    { message: 'Unhandled rejection in fail: Error: early', severity: 'warning', excerpt: { fromNs: 0 } },
    { message: 'Unhandled rejection in fail: Error: twice', severity: 'warning' },
  ]);
});
