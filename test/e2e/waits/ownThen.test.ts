// The tracer looks past an intermediary: the `then` of a subclass of Promise, and a package that has another one open a handle.

import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { observationsOf } from '../../../src/analysis/observations.ts';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { taskKinds } from '../../../src/model/vocabulary.ts';
import { record } from '../support/record.ts';
import { makeFolder } from '../support/runs.ts';

const files = {
  'node_modules/frame/index.js': "exports.start = async () => { await null; require('client').open(); };",
  'node_modules/client/index.js': 'exports.open = () => setInterval(() => {}, 60_000);',
  'main.mjs': `import frame from 'frame';
class Lazy extends Promise {
  constructor(work) { super((resolve) => resolve(null)); this.work = work; }
  then(yes, no) { return this.work.then(yes, no); }
}
const later = () => new Lazy(new Promise((resolve) => setTimeout(resolve, 50)));
async function awaits() { await later(); }
async function returns() { return later(); }
await frame.start();
await awaits();
await returns();
process.exit();`,
};

let recording = null;
async function recordOnce() {
  const cwd = makeFolder();
  for (const name of ['frame', 'client']) mkdirSync(join(cwd, 'node_modules', name), { recursive: true });
  for (const [name, text] of Object.entries(files)) writeFileSync(join(cwd, name), text);
  return loadTrace((await record(['main.mjs'], { node: process.execPath, cwd })).trace).trace;
}

function traceOf() {
  recording ??= recordOnce();
  return recording;
}

it.each([
  ['awaits', 10],
  ['returns', 11],
])('a call that %s a promise with its own then is ready only after the timer behind it', async (_how, line) => {
  const { waits, sources, tasks, slices } = await traceOf();
  const wait = [...Array(waits.count).keys()].find((each) => sources.line[waits.source[each]] === line);
  const timer = [...Array(tasks.count).keys()].findLast(
    (task) => taskKinds[tasks.kind[task]] === 'timer' && tasks.createdNs.at(task) < waits.endNs.at(wait),
  );
  const ofCall = [...Array(waits.count).keys()].filter((each) => waits.task[each] === waits.awaited[wait]);
  const firstReadyNs = Math.min(...[wait, ...ofCall].map((each) => waits.readyNs.at(each)));
  expect(firstReadyNs).toBeGreaterThanOrEqual(slices.startNs.at(tasks.lastSlice[timer]));
});

it('a handle has the package that has opened it, and not the one that the line calls', async () => {
  const opened = observationsOf(await traceOf(), 'handlesOpen').filter(({ handle }) => handle === 'interval');
  expect(opened.map(({ openingPackage }) => openingPackage)).toEqual(['client']);
});
