// `--profile`, the tracer's own time and the loading of packages, in a real program.

import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, expect, it } from 'vitest';
import { observationsOf } from '../../../src/analysis/observations.ts';
import { criticalPath } from '../../../src/analysis/path/criticalPath.ts';
import { splitByWork } from '../../../src/analysis/time/threadWork.ts';
import { createCheckReport } from '../../../src/cli/check/checkReport.ts';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { spanCode } from '../../../src/model/codes.ts';
import type { Trace } from '../../../src/model/trace/trace.ts';
import { sourceOfTrace } from '../../support/sourceOfTrace.ts';
import { record } from '../support/record.ts';
import { runCliHere } from '../support/runCliHere.ts';
import { makeFolder, type TracedEnding } from '../support/runs.ts';

const spin = 'for (let i = 0, x = 0; i < 2e7; i++) x += Math.sqrt(i + x);';

const program = `const { Worker, isMainThread, parentPort } = require('node:worker_threads');
const http = require('node:http');
async function first() { await null; (function hash() { ${spin} })(); }
async function second() { await null; require('slow').parse(); }
async function main() {
  const worker = new Worker(__filename);
  await new Promise((resolve) => worker.once('message', resolve));
  await worker.terminate();
  const server = http.createServer((request, response) => (request.url === '/first' ? first : second)().then(() => response.end()));
  await new Promise((resolve) => server.listen(0, '127.0.0.1', resolve));
  for (const path of ['/first', '/second']) await new Promise((resolve) => http.get({ host: '127.0.0.1', port: server.address().port, path }, resolve));
  const session = new (require('node:inspector').Session)();
  session.connect();
  session.post('Profiler.enable');
  session.post('Profiler.start');
  session.post('Profiler.stop', (error, { profile }) => console.log(error, profile.nodes.length > 0, require('node:inspector').url()));
  globalThis.kept = Buffer.alloc(20e6);
  await new Promise((resolve) => setTimeout(resolve, 150));
  await new Promise((resolve) => setTimeout(resolve, 30));
  process.nextTick(() => console.log('a tick after the exit'));
  process.exit(3);
}
if (isMainThread) main();
else (function inWorker() { ${spin} parentPort.postMessage(0); setInterval(() => {}, 1000); })();
`;

let cwd: string;
let ended: TracedEnding;
let trace: Trace;

beforeAll(async () => {
  cwd = makeFolder();
  mkdirSync(join(cwd, 'node_modules/slow'), { recursive: true });
  const printStack = 'console.log(/at Module\\.load \\(node:/.test(new Error().stack));';
  writeFileSync(join(cwd, 'node_modules/slow/index.js'), `${printStack} exports.parse = function parse() { ${spin} };`);
  writeFileSync(join(cwd, 'main.cjs'), program);
  ended = await record(['--level', 'full', '--profile', 'main.cjs'], { node: process.execPath, cwd });
  ({ trace } = loadTrace(ended.trace));
});

it('the program has its own output, stacks, profiler and exit code', () => {
  expect(ended).toMatchObject({ stdout: 'true\nnull true undefined\n', stderr: '', code: 3 });
});

it('check names the functions at their original positions, also those of a worker that was terminated', () => {
  const column = program.split('\n')[2].indexOf('hash(') + 'hash('.length;
  expect(createCheckReport(trace, null).computed?.entries).toEqual(
    expect.arrayContaining([
      expect.objectContaining({ name: 'hash', place: expect.objectContaining({ line: 3, column }) }),
      expect.objectContaining({ name: 'slow', owner: 'package', under: expect.objectContaining({ name: 'second' }) }),
      expect.objectContaining({ name: 'inWorker' }),
      expect.objectContaining({ owner: 'tracer' }),
    ]),
  );
});

it('each request has only its own functions', async () => {
  const requests = Array.from(trace.spans.kind.keys()).filter((span) => trace.spans.kind[span] === spanCode.request);
  const profiles = await Promise.all(requests.map((index) => sourceOfTrace(trace).cpuProfile({ kind: 'span', index })));
  expect(profiles.map((text) => [text.includes('"hash"'), text.includes('"parse","scriptId"')])).toEqual([
    [true, false],
    [false, true],
  ]);
});

it('export writes the samples without the frames of the tracer, and can replace its own file', async () => {
  for (const _ of [1, 2])
    expect((await runCliHere(cwd, 'export', ended.trace, '--format', 'cpuprofile', '-o', 'a.cpuprofile')).code).toBe(0);
  const text = readFileSync(join(cwd, 'a.cpuprofile'), 'utf8');
  expect([text.includes('"inWorker"'), text.includes('preload.cjs')]).toEqual([true, false]);
});

it('the work of the tracer, the loading of a package and the memory of buffers have records', () => {
  const names = splitByWork(trace, 0, 0, Infinity).map((each) =>
    each.kind === 'tracer' ? each.work : each.kind === 'loading' && each.name,
  );
  expect(names).toEqual(expect.arrayContaining(['start', 'instrument', 'slow']));
  expect(Array.from(criticalPath(trace), ({ what, name }) => `${what} ${name}`)).toEqual(
    expect.arrayContaining(['tracer instrumenting', 'loaded slow']),
  );
  // The worker can have such a record too, and those of different threads have no order.
  const ofMainThread = observationsOf(trace, 'externalMemory').filter(({ task }) => trace.tasks.thread[task] === 0);
  expect(ofMainThread.at(-1)?.bytes).toBeGreaterThanOrEqual(20e6);
});
