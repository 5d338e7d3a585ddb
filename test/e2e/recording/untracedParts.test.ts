// A trace lists the threads and processes that could not be traced, and no others.

import { expect, it } from 'vitest';
import { observationsOf } from '../../../src/analysis/observations.ts';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { extentOf } from '../../../src/report/extent.ts';
import { makeFolder } from '../../unit/cli/commandLine.ts';
import { launchHere } from '../support/launchHere.ts';

async function traceOf(source, ...nodeArguments) {
  const cwd = makeFolder({ 'app.cjs': source, 'package.json': '{ "scripts": { "start": "node app.cjs" } }' });
  await launchHere(cwd, ['run', '--out', 'run.ctrace', '--', process.execPath, '--no-warnings', ...nodeArguments]);
  return loadTrace(`${cwd}/run.ctrace`).trace;
}

it('a child that is killed while Node.js starts is no gap, and neither is the process of node --run', async () => {
  const trace = await traceOf("require('node:child_process').spawn(process.execPath, ['-e', '']).kill('SIGKILL');", '--run', 'start');
  expect([extentOf(trace), trace.header.gaps]).toEqual(['checked', []]);
});

it('a Web Worker is listed as missing', async () => {
  const trace = await traceOf("new Worker('data:text/javascript,close()');", '--experimental-web-worker', 'app.cjs');
  expect([extentOf(trace), trace.header.gaps]).toEqual(['incomplete', [expect.stringContaining('A Web Worker was not traced')]]);
});

it.each([
  [['--allow-inspector'], 1, []],
  [[], 0, [expect.stringContaining('To trace them, add --allow-inspector')]],
])('under --permission-audit with %j, %d files are traced', async (options, count, gaps) => {
  const trace = await traceOf("require('node:fs').writeFileSync('note', '');", '--permission-audit', ...options, 'app.cjs');
  expect([observationsOf(trace, 'fileOpened').length, trace.header.gaps]).toEqual([count, gaps]);
});
