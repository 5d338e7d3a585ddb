// A fault keeps its finding behind many harmless objects of its kind, or the trace names the limit that hides it.

import { expect, it } from 'vitest';
import { observationsOf } from '../../../src/analysis/observations.ts';
import { blockedThingsOf } from '../../../src/analysis/things/blockedThings.ts';
import { recordedThingsOf } from '../../../src/analysis/things/recordedThings.ts';
import { createCheckReport } from '../../../src/cli/check/checkReport.ts';
import { traceOfCrowd } from './traceOfCrowd.ts';

const lateListener = (harmless) => `for (let count = 0; count < ${harmless}; count++) new EventEmitter().emit('closed');
const bus = new EventEmitter();
for (let topic = 0; topic < 40; topic++) bus.on('topic' + topic, () => {});
bus.emit('ready');
bus.on('ready', () => {});`;

it('a late listener is recorded behind 10,000 emitters and the listeners of 40 other events', async () => {
  const trace = await traceOfCrowd(lateListener(10_000));
  expect(observationsOf(trace, 'lateListener')).toMatchObject([{ event: 'ready', missed: 1 }]);
  expect(trace.header.gaps).toEqual([]);
});

const eventsWithIds = (count) => `const jobs = new EventEmitter();
for (let id = 0; id < ${count}; id++) jobs.emit('done:' + id);
jobs.emit('idle');`;

it.each([
  ['is recorded behind 10,000 different events', `${eventsWithIds(10_000)} jobs.on('idle', () => {});`, 1, []],
  ['is not needed, so 30,000 different events are no gap', eventsWithIds(30_000), 0, []],
  [
    'can be hidden by 30,000 different events, which the trace says',
    `${eventsWithIds(30_000)} jobs.on('idle', () => {});`,
    0,
    [expect.stringMatching(/limit of different events .* listeners that were added too late can be missing. To check for them, record/)],
  ],
])('a late listener %s', async (_, source, count, gaps) => {
  const trace = await traceOfCrowd(source);
  expect([observationsOf(trace, 'lateListener').length, trace.header.gaps]).toEqual([count, gaps]);
});

it('a server with 2,500 requests has no gap, and a request without a response is still recorded', async () => {
  const trace = await traceOfCrowd(`const http = require('node:http');
const server = http.createServer((request, response) => {
  if (request.url !== '/lost') response.end('ok');
});
server.listen(0, '127.0.0.1', async () => {
  const url = 'http://127.0.0.1:' + server.address().port;
  const get = (path) => new Promise((resolve) => http.get(url + path, (response) => response.resume().on('end', resolve)));
  for (let count = 0; count < 2500; count++) await get('/');
  server.once('request', () => setTimeout(process.exit, 200));
  get('/lost');
});`);
  expect(blockedThingsOf(trace)).toMatchObject([{ kind: 'unansweredRequest' }]);
  expect(trace.header.gaps).toEqual([]);
});

it('handles whose stacks were not read are no gap, and a skipped callback is recorded behind 2,000 others', async () => {
  const trace = await traceOfCrowd(`const { setTimeout: sleep } = require('node:timers/promises');
for (let count = 0; count < 1000; count++) require('node:net').connect({ port: 1, lookup() {} }).setTimeout(60_000);
for (let count = 0; count < 1000; count++) new Function('wait', 'wait(60_000)')(sleep);
function load(key, callback) {
  if (key === undefined) return;
  setImmediate(() => callback(null, key));
}
for (let count = 0; count < 2001; count++) load(undefined, () => {});
setTimeout(process.exit, 200);`);
  expect([observationsOf(trace, 'callbackSkipped').length, trace.header.gaps]).toEqual([2001, []]);
});

it('a late listener of the end of a stream is recorded behind 5,000 streams', async () => {
  const trace = await traceOfCrowd(`for (let count = 0; count < 5000; count++) new PassThrough().destroy();
const source = new PassThrough().end().resume();
setTimeout(() => source.on('end', () => {}), 10);`);
  expect([observationsOf(trace, 'lateListener'), trace.header.gaps]).toMatchObject([[{ event: 'end', missed: 1 }], []]);
});

it('a stuck write is recorded behind 150 idle and 1,000 ended streams, with the id of its stream, and a file is read without the program’s own process.cwd', async () => {
  const trace = await traceOfCrowd(`globalThis.kept = Array.from({ length: 150 }, () => new PassThrough());
for (let count = 0; count < 1000; count++) new PassThrough().destroy();
const sink = new Writable({ write() {} });
sink.write('a');
sink.write('b');
process.cwd = () => { process.exitCode = 3; }; require('node:fs').readFileSync('app.cjs');`);
  const { id } = recordedThingsOf(trace).find(({ name }) => name === 'Writable');
  expect(blockedThingsOf(trace)).toMatchObject([{ kind: 'stuckWrite', id }]);
  expect([trace.header.gaps, trace.header.ended.code]).toEqual([[], 0]);
});

it('a stream whose origin was refused is described when the program touches it, and counted if it is blocked', async () => {
  const trace = await traceOfCrowd(`for (let count = 0; count < 1500; count++) new Writable().destroy();
for (const sink of (globalThis.kept = Array.from({ length: 100 }, () => new Writable({ write() {} })))) for (const chunk of 'ab') sink.write(chunk);`);
  expect(recordedThingsOf(trace).length).toBeLessThan(1000);
  expect(createCheckReport(trace, null).left).toContainEqual(
    expect.objectContaining({ kind: 'stream', place: expect.objectContaining({ line: 3 }) }),
  );
  expect(trace.header.gaps).toEqual([expect.stringContaining('limit of stacks to read')]);
});

it('streams that have ended are let go before their callback is over', async () => {
  const { header } = await traceOfCrowd(`require('node:v8').setFlagsFromString('--expose-gc');
for (let count = 0; count < 400; count++) Object.assign(new PassThrough(), { data: new Array(25_000).fill(0.5) }).destroy();
process.nextTick(() => {
  require('node:vm').runInNewContext('gc')();
  process.exitCode = Math.round(process.memoryUsage().heapUsed / 1e6);
});`);
  expect(header.ended.code).toBeGreaterThan(1);
  expect(header.ended.code).toBeLessThan(40);
});

it('a listener gets its line behind those of 40 other events and 200 for the close of a stream, which take no stacks', async () => {
  const trace = await traceOfCrowd(`const source = new PassThrough();
for (let event = 0; event < 40; event++) source.on('other' + event, () => {});
for (let count = 0; count < 200; count++) source.once('close', () => {}).removeAllListeners('close');
source.on('made', () => {}).emit('made', (globalThis.kept = new PassThrough()));`);
  expect(recordedThingsOf(trace).flatMap(({ steps }) => steps)).toContainEqual(
    expect.objectContaining({ step: 'handOver', detail: 'made' }),
  );
});
