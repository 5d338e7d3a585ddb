// A fault keeps its finding behind very many harmless timers, requests and files.

import { expect, it } from 'vitest';
import { observationsOf } from '../../../src/analysis/observations.ts';
import { createCheckReport } from '../../../src/cli/check/checkReport.ts';
import { traceOfCrowd } from '../../e2e/tracer/traceOfCrowd.ts';

it('30,000 cleared intervals make room for one that stays', async () => {
  const trace = await traceOfCrowd(`const start = () => setInterval(() => {}, 1e6);
for (let count = 0; count < 30_000; count++) clearInterval(start());
start();
let turns = 0;
setInterval(() => turns++ === 20 && process.exit(), 30).unref();`);
  expect(observationsOf(trace, 'handlesOpen').map(({ handle }) => handle)).toEqual(['interval']);
  expect(trace.header.gaps).toEqual([]);
});

it('the late listeners that Node.js adds for 150 requests reach no limit', async () => {
  const trace = await traceOfCrowd(`const http = require('node:http');
let left = 150;
const next = () => (left-- > 0 ? http.get('http://127.0.0.1:' + server.address().port, (response) => response.resume().on('end', next)) : server.close());
const server = http.createServer((request, response) => response.end()).listen(0, '127.0.0.1', next);`);
  expect(trace.header.gaps).toEqual([]);
});

it('two writes are seen to overlap among 1,100 reads that fail and 30 files that are ignored', async () => {
  const trace = await traceOfCrowd(`const fs = require('node:fs');
for (const text of ['first', 'second']) fs.promises.writeFile('state.json', text);
for (let count = 0; count < 30; count++) fs.closeSync(fs.openSync(__filename));
for (let count = 0; count < 1100; count++) fs.open('missing' + count, () => {});`);
  expect(createCheckReport(trace, null).findings.map(({ rule }) => rule)).toContain('overlapping-writes');
});

it('WebSockets whose handshake has failed are let go', async () => {
  const { header } = await traceOfCrowd(`require('node:v8').setFlagsFromString('--expose-gc');
const server = require('node:http').createServer((request, response) => response.writeHead(503, { connection: 'close' }).end());
const connect = () => new Promise((resolve) => {
  new WebSocket('ws://127.0.0.1:' + server.address().port).onerror = ({ target }) => resolve(new WeakRef(target));
});
server.listen(0, '127.0.0.1', async () => {
  const sockets = [await connect(), await connect(), await connect()];
  server.close();
  for (let round = 0; round < 50 && sockets[1].deref(); round++) {
    await require('node:timers/promises').setTimeout(100);
    require('node:vm').runInNewContext('gc')();
  }
  process.exitCode = sockets[1].deref() ? 3 : 0;
});`);
  expect(header.ended.code).toBe(0);
});
