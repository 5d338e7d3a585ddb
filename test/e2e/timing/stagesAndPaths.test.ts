// The tracer records the functions of a pipeline as its stages, and the paths of failed requests at level `watch`.

import { expect, it } from 'vitest';
import { exactNameOf } from '../../../src/analysis/activities/exactName.ts';
import { longestPipelineOf } from '../../../src/analysis/workload/pipelines.ts';
import { answeredRequests } from '../../../src/analysis/workload/requestTime.ts';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { recordSource } from '../support/record.ts';

const stages = `import { Readable, Transform, Writable } from 'node:stream'; import { pipeline } from 'node:stream/promises';
import { setTimeout as sleep } from 'node:timers/promises';
async function* rows() { yield 'a'; yield 'b'; }
async function* price(input) { for await (const row of input) { await sleep(5); yield row; } }
async function* tax(input) { for await (const row of input) yield row; }
async function save(input) { for await (const row of input) await sleep(5); }
const upper = new Transform({ async transform(row, _, done) { await sleep(1); done(null, row); } });
const file = new Writable({ write(_row, _, done) { done(); } });`;

it.each([
  ["Readable.from(['a', 'b']), upper, price, tax, file", 'Readable upper price tax file'],
  ['rows, price, file', 'rows price file'],
  ["Readable.from(['a', 'b']), price, save", 'Readable price save'],
])('pipeline(%s) has the stages %s', async (members, names) => {
  const { trace } = await recordSource('rows.mjs', `${stages}\nawait pipeline(${members});`, ['--level', 'full']);
  expect(longestPipelineOf(loadTrace(trace).trace, 0)?.stages.map(({ name }) => name)).toEqual(names.split(' '));
});

it('at level watch, a failed request has its masked path', async () => {
  const source = `import { once } from 'node:events'; import { createServer } from 'node:http';
    const server = createServer((_, response) => response.writeHead(500).end());
    await once(server.listen(0, '127.0.0.1'), 'listening');
    await fetch('http://127.0.0.1:' + server.address().port + '/cart/9001/9f8e7d6c5b4a3c2d?user=ada');
    server.close();`;
  const { trace } = loadTrace((await recordSource('shop.mjs', source, ['--level', 'watch'])).trace);
  // The first request falls into a closer look, which records its message too.
  const withoutMessages = { ...trace, messages: { ...trace.messages, count: 0 } };
  expect(answeredRequests(trace).map((span) => exactNameOf(withoutMessages, span))).toEqual(['GET /cart/9001/***']);
});
