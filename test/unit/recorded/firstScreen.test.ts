// What the first screen of a run shows: the user's work, under the user's names.

import { expect, it } from 'vitest';
import { newViewOptions } from '../../../src/layout/rows.ts';
import { TraceIndex } from '../../../src/layout/traceIndex.ts';
import { spanCode } from '../../../src/model/codes.ts';
import { involvedRows } from '../../../src/viewmodel/own/involvedRows.ts';
import { traitsOf } from '../../../src/viewmodel/runTraits.ts';
import { noStalls } from '../../support/anySpeed.ts';
import { sampleTrace } from '../../support/sampleTrace.ts';
import { sourceOfTrace } from '../../support/sourceOfTrace.ts';
import { traceOfRun } from '../../support/storedRuns.ts';

const runOf = (files: Record<string, string>, ...args: string[]) => traceOfRun({ files, args, thresholds: noStalls });

const launched = async () => {
  const files = {
    'node_modules/tool/cli.cjs': `setTimeout(() => require('node:child_process').fork('app.mjs'), 10);`,
    'app.mjs': `async function brew(drink) { await null; console.log(drink); }
      await Promise.all([brew('tea'), brew('coffee')]);`,
  };
  const source = sourceOfTrace(await runOf(files, 'node_modules/tool/cli.cjs'));
  return source.rows(newViewOptions);
};

it('a tool that only starts the program has no lanes', async () => {
  const { rows } = await launched();
  expect(rows.filter(({ kind }) => kind === 'thread').map(({ label }) => label)).toEqual(['app.mjs']);
});

it('a call whose argument was not recorded looks like its twin', async () => {
  const { rows } = await launched();
  expect(rows.map(({ label }) => label).slice(-2)).toEqual(["brew('tea')", 'brew(…) #2']);
});

it('the lanes of a finding name the threads that they leave out', async () => {
  const trace = sampleTrace();
  const calls = [{ name: 'main', tasks: [Array.from(trace.tasks.name).indexOf(trace.strings.indexOf('main'))] }];
  const { rows } = involvedRows(new TraceIndex(trace), { calls, finding: { failed: [], cycle: [] } });
  expect(rows.at(-1).note).toBe('The whole run has 4 threads in 2 processes: crawler.ts, reader 1, reader 2, api.ts.');
});

const serverWith = (client: string) => ({
  'app.mjs': `import { once } from 'node:events'; import { createServer } from 'node:http';
    const server = createServer(async (request, response) => response.end(await 'ok')).listen(0, '127.0.0.1');
    await once(server, 'listening');
    const get = () => fetch('http://127.0.0.1:' + server.address().port);
    ${client}
    server.close();
    server.closeAllConnections();`,
});

it('a server whose client only sends opens on its requests, and a client with work of its own does not', async () => {
  const sender = serverWith('for (let i = 0; i < 12; i++) await get();');
  const crawler = serverWith(`async function load() { await get(); }
    async function save() { await null; }
    async function crawl() { await load(); await save(); }
    for (let i = 0; i < 12; i++) await crawl();`);
  const traces = [await runOf(sender, 'app.mjs'), await runOf(crawler, 'app.mjs')];
  expect(traces.map((trace) => traitsOf(trace).hasActivities)).toEqual([true, undefined]);
});

it('a request for which no function of the user has run says why it has no line', async () => {
  const files = {
    'app.mjs': `import { once } from 'node:events'; import { createServer } from 'node:http'; import handle from 'framework';
      const server = createServer(handle).listen(0, '127.0.0.1');
      await once(server, 'listening');
      await fetch('http://127.0.0.1:' + server.address().port);
      process.exit();`,
    'node_modules/framework/index.js': 'module.exports = (request, response) => response.writeHead(404).end();',
  };
  const trace = await runOf(files, 'app.mjs');
  const index = Array.from(trace.spans.kind).indexOf(spanCode.request);
  expect((await sourceOfTrace(trace).detail({ kind: 'span', index })).noLine).toContain('none of your functions is known to have run');
});
