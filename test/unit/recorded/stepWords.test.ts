// What the picture of the steps says: the words of steps and waits, where arrows start, and which steps share a queue's bracket.

import { expect, it } from 'vitest';
import { newViewOptions } from '../../../src/layout/rows.ts';
import { queuePath } from '../../../src/layout/steps/stepPicture.ts';
import { TraceIndex } from '../../../src/layout/traceIndex.ts';
import { wholeScope } from '../../../src/viewmodel/statistics/scope.ts';
import { swimLaneRows } from '../../../src/viewmodel/swimLanes/swimLaneRows.ts';
import { runCliHere } from '../../e2e/support/runCliHere.ts';
import { sourceOfTrace } from '../../support/sourceOfTrace.ts';
import { storedRun, traceOfRun } from '../../support/storedRuns.ts';

const generator = `async function* rows() {
  for (const row of [1, 2]) {
    await new Promise((resolve) => setImmediate(resolve));
    yield row;
  }
}
async function store() {}
async function copy() {
  for await (const row of rows())
    store(row);
}
copy();`;

const timers = `import { readFile } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
async function giveUp() {
  await sleep(5);
  throw new Error('late');
}
async function ring(name, ms) {
  for (const round of [1, 2]) console.log(name, await sleep(ms, round));
}
readFile(import.meta.filename, () => console.log('read'));
ring('a', 40); ring('b', 40); ring('c', 60);
process.nextTick(() => console.log('tick'));
queueMicrotask(() => console.log('microtask'));
try { await Promise.race([giveUp()]); } catch {}`;

const worker = `import { once } from 'node:events';
import { Worker, isMainThread, parentPort } from 'node:worker_threads';
if (isMainThread) {
  const worker = new Worker(import.meta.filename);
  worker.postMessage(4);
  await once(worker, 'message');
} else parentPort.once('message', (number) => { console.log('taking the square root'); parentPort.postMessage(Math.sqrt(number)); });`;

const requests = `import { once } from 'node:events';
import { createServer } from 'node:http';
const server = createServer(async (_, response) => response.end()).listen(0, '127.0.0.1');
await once(server, 'listening');
async function get() { await fetch('http://127.0.0.1:' + server.address().port); }
for (let round = 0; round < 3; round++) await get();
server.close();`;

const manyCalls = `async function count() {}
async function job() { await null; }
for (let round = 0; round < 140; round++) await count(1);
await Promise.all(Array.from({ length: 12 }, () => job()));`;

const runOf = (text) => ({ files: { 'main.mjs': text }, args: ['main.mjs'] });

async function open(text, header = {}) {
  const trace = await traceOfRun(runOf(text));
  const source = sourceOfTrace({ ...trace, header: { ...trace.header, ...header } });
  const { picture } = (await source.rows({ ...newViewOptions, axis: 'logical' })).swimLanes;
  return { source, ...picture, words: picture.steps.flatMap(({ effects }) => effects) };
}

it('a step without effects says how it ends, and has that line', async () => {
  const { steps, words } = await open(generator);
  expect(words.slice(0, 6)).toEqual(['calls rows', 'awaits', 'yields', 'calls store', 'returns', 'resumes rows']);
  expect(steps.slice(1, 4).map(({ location }) => location.line)).toEqual([3, 4, 10]);
});

it('the arrow that resumes a generator starts at the step that asks for its next value', async () => {
  const { steps, arrows } = await open(generator);
  const starts = arrows.map(({ fromRow, fromX }) => steps.findLast((step) => step.row === fromRow && step.fromX <= fromX));
  expect(starts.flatMap(({ effects }) => effects)).toEqual(['resumes rows', 'resumes rows']);
});

it('each callback of the event loop has a bracket of its own', async () => {
  expect((await open(generator)).heads.map(queuePath)).toEqual(['script', 'immediates → microtasks', 'immediates → microtasks']);
});

it('Promise.race is named, and a throw has its error and its own line', async () => {
  expect((await open(timers)).words).toEqual(expect.arrayContaining(['awaits Promise.race', 'throws Error at main.mjs:5']));
});

it('the callback of readFile waits from its call, although it takes several operations', async () => {
  const { steps, waits } = await open(timers);
  const { fromNs, location } = waits.find(({ name }) => name === 'readFile');
  expect([fromNs <= steps[0].toNs, location?.line]).toEqual([true, 10]);
});

it('a pause in the debugger is named in its step, and in the waits that it has shortened', async () => {
  const { fromNs, toNs } = (await open(timers)).steps.find(({ output }) => output.includes('a 1'));
  const atNs = (fromNs + toNs) / 2;
  const { steps, waits } = await open(timers, { standstills: [{ atNs, clockFromNs: atNs, clockToNs: atNs + 1e9 }] });
  expect(steps.filter(({ effects }) => effects.includes('pauses')).map(({ output }) => output)).toEqual([['a 1']]);
  expect(waits.filter(({ name }) => name.includes("'c'")).map(({ duration }) => duration.endsWith('+ pause'))).toEqual([true, false]);
});

it.each([
  ['a 1', 'b 1', 'Timers with the same delay'],
  ['a 2', 'b 2', 'Timers with the same delay'],
  ['a 2', 'c 1', 'may swap'],
  ['microtask', 'tick', 'the microtask A comes before B'],
])('the order of "%s" and "%s" is explained with "%s"', async (first, second, reason) => {
  const { source, steps } = await open(timers);
  const select = (line) => ({ kind: 'slice', index: steps.find(({ output }) => output.includes(line)).slices[0] });
  expect((await source.order(select(first), select(second))).explanation).toContain(reason);
});

it('a message without a name is not called after its transport or its sender', async () => {
  expect((await open(worker)).words.filter((text) => text.startsWith('sends'))).toEqual(['sends a message', 'sends a message']);
});

it('a reply leaves its bar after the output that came before it', async () => {
  const { steps, arrows } = await open(worker);
  const { row, fromX, toX } = steps.find(({ output }) => output.length > 0);
  expect(arrows.find(({ fromRow }) => fromRow === row).fromX).toBeGreaterThan((fromX + toX) / 2);
});

it('equal requests have equal words, whether or not they have waited for a connection', async () => {
  const round = ['sends GET /', 'receives GET /', 'sends 200 for GET /', 'receives 200 for GET /'];
  expect((await open(requests)).words.filter((text) => text.includes('GET'))).toEqual([...round, ...round, ...round]);
});

it('calls keep their lane when their words are no longer recorded, and a table of many lanes names the call in each row', async () => {
  const path = await storedRun(runOf(manyCalls));
  const trace = await traceOfRun(runOf(manyCalls));
  const { rows } = swimLaneRows(new TraceIndex(trace), wholeScope(trace));
  expect(rows.filter(({ label }) => label?.startsWith('count'))).toHaveLength(1);
  expect((await runCliHere(import.meta.dirname, 'steps', path)).stdout).toMatch(/main\.mjs:2 +job #12 +returns/);
});
