// A fault keeps its finding behind many harmless objects of its kind, or the trace names the limit that hides it.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { observationsOf } from '../../../src/analysis/observations.ts';
import { blockedThingsOf } from '../../../src/analysis/things/blockedThings.ts';
import { recordedThingsOf } from '../../../src/analysis/things/recordedThings.ts';
import { createCheckReport } from '../../../src/cli/check/checkReport.ts';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { record } from '../support/record.ts';
import { makeFolder } from '../support/runs.ts';

async function traceOf(source) {
  const cwd = makeFolder();
  writeFileSync(
    join(cwd, 'app.cjs'),
    `const { PassThrough, Writable, EventEmitter } = { ...require('node:stream'), ...require('node:events') };\n${source}`,
  );
  return loadTrace((await record(['--level', 'full', 'app.cjs'], { node: process.execPath, cwd })).trace).trace;
}

it('30,000 cleared intervals make room for one that stays', async () => {
  const trace = await traceOf(`const start = () => setInterval(() => {}, 1e6);
for (let count = 0; count < 30_000; count++) clearInterval(start());
start();
let turns = 0;
setInterval(() => turns++ === 20 && process.exit(), 30).unref();`);
  expect(observationsOf(trace, 'handlesOpen').map(({ handle }) => handle)).toEqual(['interval']);
  expect(trace.header.gaps).toEqual([]);
});

const lateListener = (harmless) => `for (let count = 0; count < ${harmless}; count++) new EventEmitter().emit('closed');
const bus = new EventEmitter();
bus.emit('ready');
bus.on('ready', () => {});`;

it('a late listener is recorded behind 1,000 emitters', async () => {
  const trace = await traceOf(lateListener(1000));
  expect(observationsOf(trace, 'lateListener')).toMatchObject([{ event: 'ready', missed: 1 }]);
  expect(trace.header.gaps).toEqual([]);
});

it('behind 10,000 emitters, the trace names the limit', async () => {
  const { header } = await traceOf(lateListener(10_000));
  expect(header.gaps).toEqual([expect.stringMatching(/limit of emitters, streams and handles to follow \(\d{4} left out\)/)]);
});

it('a stuck write is recorded behind 1,000 idle streams, with the id of its stream', async () => {
  const trace = await traceOf(`globalThis.kept = Array.from({ length: 1000 }, () => new PassThrough());
const sink = new Writable({ write() {} });
sink.write('a');
sink.write('b');`);
  const { id } = recordedThingsOf(trace).find(({ name }) => name === 'Writable');
  expect(blockedThingsOf(trace)).toMatchObject([{ kind: 'stuckWrite', id }]);
  expect(trace.header.gaps).toEqual([]);
});

it('a stream whose origin was refused is described when the program touches it, and counted if it is blocked', async () => {
  const trace = await traceOf(`globalThis.kept = Array.from({ length: 1500 }, () => new Writable({ write() {} }));
for (const sink of kept.slice(-10)) for (const chunk of 'ab') sink.write(chunk);`);
  expect(recordedThingsOf(trace).length).toBeLessThan(1000);
  expect(createCheckReport(trace, null).left).toContainEqual(
    expect.objectContaining({ kind: 'stream', place: expect.objectContaining({ line: 3 }) }),
  );
  expect(trace.header.gaps).toEqual([expect.stringContaining('limit of lines to find from stacks')]);
});
