// What the lanes of real requests and tests say about their errors and waits.

import { expect, it } from 'vitest';
import { newViewOptions } from '../../../src/layout/rows.ts';
import { layoutTile } from '../../../src/layout/tile.ts';
import { TraceIndex } from '../../../src/layout/traceIndex.ts';
import { layoutActivities } from '../../../src/viewmodel/activities/activityLanes.ts';
import { legendHue } from '../../../webview/draw/drawRows.ts';
import { sourceOfTrace } from '../../support/sourceOfTrace.ts';
import { traceOfRun } from '../../support/storedRuns.ts';

const shop = `import { createServer } from 'node:http';
import { setTimeout as delay } from 'node:timers/promises';
async function fetchCover() { await delay(400); return 'cover'; }
async function priceOf() { await delay(1); throw new Error('no price'); }
async function route(url) {
  if (url === '/cover') return fetchCover();
  if (url === '/price') return String(await priceOf());
}
const server = createServer(async (request, response) => {
  try {
    const body = await route(request.url);
    response.writeHead(body === undefined ? 404 : 200).end(body);
  } catch { response.writeHead(500).end(); }
});
await new Promise((done) => server.listen(0, '127.0.0.1', done));
for (const path of ['/missing', '/price', '/cover']) await (await fetch('http://127.0.0.1:' + server.address().port + path)).text();
server.close();
`;

const suite = `import assert from 'node:assert/strict';
import { test } from 'node:test';
async function load() { await null; throw new Error('not found'); }
test('rejects', () => assert.rejects(load(), /not found/));
test('fails', async () => { await load(); });
`;

async function lanesOf(name: string, source: string) {
  const trace = await traceOfRun({ files: { [name]: source }, args: ['--level=full', name] });
  const index = new TraceIndex(trace);
  const layout = layoutActivities(index, { numbering: '', isPartial: false, damage: null }, newViewOptions);
  const lane = (label: string) => layout.rows.find((row) => row.label === label);
  return { trace, index, layout, lane };
}

it('a failed request has its error and the line that threw, on its lane and when it is selected', async () => {
  const { trace, lane } = await lanesOf('shop.mjs', shop);
  const { caption, item } = lane('GET /price');
  expect(caption.text).toBe('shop.mjs:4 threw Error: no price');
  const { lead } = await sourceOfTrace(trace).detail(item);
  expect(lead.map((line) => line.map(({ text }) => text).join(''))).toEqual([
    'GET /price responded with 500: Error: no price',
    'failed · HTTP 500',
    'Error: no price shop.mjs:4',
    'path of the error: shop.mjs:7 → shop.mjs:11 → shop.mjs:13',
  ]);
});

it('a 404 is no failure of the server', async () => {
  const { lane } = await lanesOf('shop.mjs', shop);
  expect([lane('GET /missing').result, lane('GET /price').result]).toEqual([
    { text: '404', isFailure: false, isRefusal: true },
    { text: '500', isFailure: true, isRefusal: false },
  ]);
});

it('the largest part is named by the innermost call, also if its promise was only returned', async () => {
  const { lane } = await lanesOf('shop.mjs', shop);
  expect(lane('GET /cover').caption.text).toMatch(/^fetchCover waited for a timer {2}\d/);
});

it('only a failed test has the flag of an error', async () => {
  const { trace, index, layout } = await lanesOf('load.test.mjs', suite);
  const { failures } = layoutTile(index, layout, { fromNs: 0, toNs: trace.header.durationNs, firstRow: 0, endRow: 2, nsPerPixel: 1e5 });
  expect(Array.from(failures.row, (row) => layout.rows[row].label)).toEqual(['fails']);
});

it('the legend has the color of the lanes', async () => {
  const { layout } = await lanesOf('load.test.mjs', suite);
  const rows = layout.rows.map((row) => ({ ...row, hue: 3 }));
  expect(legendHue(rows, 0)).toBe(3);
});
