// The critical path and the causes of outgoing HTTP calls.

import { expect, it } from 'vitest';
import { retriesOf } from '../../../src/analysis/calls/retries.ts';
import { findCauses } from '../../../src/analysis/causes/findCauses.ts';
import { collectFindings } from '../../../src/analysis/rules/collectFindings.ts';
import { createCheckReport } from '../../../src/cli/check/checkReport.ts';
import { TraceIndex } from '../../../src/layout/traceIndex.ts';
import { linkSecretVariable } from '../../../src/model/contract/launch.ts';
import { anchorOf } from '../../../src/viewmodel/causes/anchor.ts';
import { describeStep } from '../../../src/viewmodel/causes/describeStep.ts';
import { actionsOnPath } from '../../support/runTime.ts';
import { startProxy } from '../../support/startProxy.ts';
import { programFiles, traceOfRun } from '../../support/storedRuns.ts';

const withoutPort = (text: string): string => text.replaceAll(/127\.0\.0\.1:\d+/g, 'HOST');
const traceOf = (file: string, rest = {}) => traceOfRun({ files: programFiles('outgoing', file), args: ['--level=full', file], ...rest });

it('the timers between the attempts of a call are back-offs', async () => {
  const trace = await traceOf('retries.mjs');
  const labels = actionsOnPath(trace).map((action) => withoutPort(action.label));
  expect([...new Set(labels.filter((label) => /^retry .*(?:timer|backed)/.test(label)))]).toEqual([
    'retry backed off after HTTP 429 from GET HOST/users/:id',
    'retry backed off after HTTP 503 from GET HOST/stock',
  ]);
  const backOffs = createCheckReport(trace, null).criticalPath.filter(({ kind }) => kind === 'backOff');
  expect([...new Set(backOffs.map(({ detail }) => withoutPort(detail)))]).toEqual([
    'HTTP 429 from GET HOST/users/:id',
    'HTTP 503 from GET HOST/stock',
  ]);
});

it('the causes of a response lead through a proxy into the server', async () => {
  const trace = await traceOf('proxied.mjs', { env: { [linkSecretVariable]: 's3cr3t' }, prepare: startProxy });
  const { waits, sources } = trace;
  const index = new TraceIndex(trace);
  // The lines that await `viaFetch('d')` and `viaHttp('e')`.
  for (const line of [25, 26]) {
    const wait = Array.from(waits.source).findIndex((source) => sources.line[source] === line);
    const { steps } = findCauses(trace, anchorOf(index, { kind: 'wait', index: wait })!.point!);
    const texts = steps.map((step) => withoutPort(describeStep(index, step).text)).filter((text) => /timer|key/.test(text));
    expect(texts.slice(0, 3), `line ${line}`).toEqual([
      expect.stringMatching(/reached proxied.mjs.* through HOST, linked by its key$/),
      expect.stringMatching(/^handle #\d waited for a timer$/),
      expect.stringMatching(/^GET \/[de] reached /),
    ]);
  }
});

it('calls that a queue repeats are retries, and the last failures of one route are one finding', async () => {
  const source = `import { createServer } from 'node:net';
const seen = new Set();
const statusOf = (path) => (path === '/items/1' || path === '/items/2' || !seen.has(path) ? 500 : 200);
const server = createServer((socket) => socket.once('data', (head) => {
  const path = String(head).split(' ')[1];
  socket.end('HTTP/1.1 ' + statusOf(path) + ' X\\r\\nconnection: close\\r\\ncontent-length: 0\\r\\n\\r\\n');
  seen.add(path);
}));
await new Promise((resolve) => server.listen(0, '127.0.0.1', resolve));
const urls = [1, 2, 3, 4].map((id) => 'http://127.0.0.1:' + server.address().port + '/items/' + id);
for (const url of urls) await fetch(url);
await import('node:fs/promises').then(({ stat }) => stat('.'));
await fetch(urls[0]);
for (const url of urls.slice(1)) await fetch(url);
server.close();`;
  const trace = await traceOfRun({ files: { 'queued.mjs': source }, args: ['queued.mjs'] });
  expect(Array.from(retriesOf(trace).byCall.values(), ({ attempt }) => attempt)).toEqual([2, 2, 2, 2]);
  const findings = collectFindings(trace).filter(({ rule }) => rule === 'request-failed');
  expect(findings.map(({ count, location, related }) => [count, location.line, related[0].location.line])).toEqual([[2, 13, 14]]);
});
