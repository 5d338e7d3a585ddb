// However an access of shared memory is spelled, a faulty program gets a race or "not checked", and its correct twin gets no race.
//
// All programs share one recording. Each has its own buffer, on which a worker runs one plain access while the main thread runs the
// generated one. In the correct twin, the main thread first waits for the worker.

import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { beforeAll, expect, it } from 'vitest';
import { describeCutSearches } from '../../../src/analysis/cutSearches.ts';
import { findDataRaces } from '../../../src/analysis/memory/dataRaces.ts';
import { sharedMemoryOf } from '../../../src/analysis/memory/sharedMemory.ts';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { isAccess } from '../../../src/model/kinds/memorySteps.ts';
import { record } from '../support/record.ts';
import { makeFolder } from '../support/runs.ts';

/** `$` is the view. */
const reads = [
  '$[0]',
  '[...$]',
  '({ ...$ })',
  '$.buffer.slice(0)',
  'JSON.stringify({ rows: [$] })',
  'JSON.stringify({ view: $, skipped() {} })',
  'Buffer.from($.buffer).equals(Buffer.alloc(16))',
  'Buffer.from($.buffer).indexOf(7)',
  'Buffer.alloc(16).compare(new Uint8Array($.buffer))',
  'Buffer.concat([new Uint8Array($.buffer)])',
  'new TextDecoder().decode($.buffer)',
  "createHash('sha1').update($)",
  'library.first(new Map([[1, $]]))',
];
const writes = [
  '$[0]++',
  'Object.assign($, [1])',
  'Reflect.set($, 0, 1)',
  'randomFillSync($)',
  'Buffer.from($.buffer).swap16()',
  'library.clear({ view: $ })',
];
const accesses = [
  ...reads.map((code) => ({ code, other: 'view[0] = 1' })),
  ...writes.map((code) => ({ code, other: 'view[0]' })),
  { code: 'Atomics.store(new Int8Array($.buffer), 1, 1)', other: 'Atomics.store(view, 0, 7)' },
];

const shapes = [
  (code) => `($) => ${code}`,
  (code) => `($) => { for (let round = 0; round < 3; round++) ${code}; }`,
  (code) => `(given) => { function helper($) { return ${code}; } helper(given); }`,
  (code) => `(given) => { const service = new (class { use({ inner: $ }) { ${code}; } })(); service.use({ inner: given }); }`,
  (code) => `async ($) => { await null; ${code}; }`,
  (code) => `($) => new (class { field = ${code}; })()`,
];

/** The worker signals, and the main thread waits. */
const orders = {
  none: { signal: '', wait: '' },
  message: { signal: 'port.postMessage(0)', wait: "await once(port, 'message')" },
  spin: { signal: 'Atomics.store(flag, 0, 1)', wait: 'while (!Atomics.load(flag, 0)) await setImmediate()' },
  wait: { signal: 'Atomics.add(flag, 0, 1); Atomics.notify(flag, 0)', wait: 'Atomics.wait(flag, 0, 0)' },
  stream: { signal: 'await stream.write(1)', wait: 'await stream.read()' },
};

const spelling = fc.record({
  name: fc.constantFrom('counts', 'a', 'board', 'größe'),
  shape: fc.constantFrom(...shapes),
  isImported: fc.boolean(),
  order: fc.constantFrom('message', 'spin', 'wait', 'stream'),
});
const programs = (await fc.sample(spelling, { numRuns: 2 * accesses.length, seed: Number(process.env.TEST_SEED ?? 1) })).flatMap(
  (each, at) => {
    const { code, other } = accesses[at % accesses.length];
    const twin = { use: each.shape(code).replaceAll('$', each.name), other, isImported: each.isImported, order: each.order };
    return [{ ...twin, order: 'none' }, twin];
  },
);

const imports = "import { createHash, randomFillSync } from 'node:crypto'; import library from 'library';";
const entryOf = ({ use, other, isImported, order }, at) => `{
  use: ${isImported ? `uses[${at}]` : use},
  async wait(flag, port) { ${orders[order].wait} },
  async work(view, flag, port) { ${other}; ${orders[order].signal} } }`;
const main = `${imports}
  import { on, once } from 'node:events';
  import { setImmediate } from 'node:timers/promises';
  import { parentPort, Worker, workerData, MessageChannel } from 'node:worker_threads';
  import { uses } from './uses.mjs';
  const programs = [${programs.map(entryOf)}];
  const { readable, writable } = new TransformStream();
  const stream = workerData?.getWriter() ?? readable.getReader();
  if (parentPort) {
    const messages = on(parentPort, 'message');
    for (const program of programs) {
      const [{ view, flag, port }] = (await messages.next()).value;
      await program.work(view, flag, port);
      await messages.next();
      parentPort.postMessage(0);
    }
  } else {
    const worker = new Worker(import.meta.filename, { workerData: writable, transferList: [writable] });
    const ends = on(worker, 'message');
    for (const program of programs) {
      const view = new Int32Array(new SharedArrayBuffer(16));
      const flag = new Int32Array(new SharedArrayBuffer(4));
      const { port1, port2 } = new MessageChannel();
      worker.postMessage({ view, flag, port: port2 }, [port2]);
      await program.wait(flag, port1);
      await program.use(view);
      worker.postMessage(0);
      await ends.next();
    }
    const cell = new Int32Array(new SharedArrayBuffer(4));
    console.log([1, 2, 3].map(() => Atomics.exchange(cell, 0, -0)).some((old) => Object.is(old, -0)) ? 'negative' : 'positive');
    try { (function* () { const got = yield* undefined; })().next(); } catch (error) { console.log(error.message); }
    process.exit();
  }`;

let verdicts: readonly { order: string; verdict: string }[];
let stdout: string;

beforeAll(async () => {
  const cwd = makeFolder();
  mkdirSync(join(cwd, 'node_modules/library'), { recursive: true });
  writeFileSync(
    join(cwd, 'node_modules/library/index.js'),
    'exports.first = (map) => map.get(1)[0]; exports.clear = ({ view }) => (view[0] = 0);',
  );
  writeFileSync(join(cwd, 'uses.mjs'), `${imports} export const uses = [${programs.map(({ use, isImported }) => isImported && use)}];`);
  writeFileSync(join(cwd, 'main.mjs'), main);
  const run = await record(['--variables', 'main.mjs'], { cwd, node: process.execPath });
  const { trace } = loadTrace(run.trace);
  const [{ steps, originOf }] = sharedMemoryOf(trace);
  const buffers = steps.filter(({ step, offset }) => step === 'sent' && offset === 0).map(originOf);
  expect(buffers).toHaveLength(programs.length);
  stdout = run.stdout;
  verdicts = programs.map((program, at) => {
    const others = new Set<object>(
      steps.filter((each) => isAccess(each) && originOf(each) !== buffers[at] && buffers.includes(originOf(each))),
    );
    const alone = { ...trace, observations: trace.observations.map((each) => (others.has(each) ? { ...each, step: 'failed' } : each)) };
    const isRace = findDataRaces(alone).length > 0;
    return { ...program, verdict: isRace ? 'race' : describeCutSearches(alone).join() };
  });
});

it('tells every faulty program', () => {
  expect(verdicts.filter(({ order, verdict }) => order === 'none' && !/^race$|not checked between/.test(verdict))).toEqual([]);
});

it('finds no race in a correct twin, and has no doubt unless a stream is its order', () => {
  expect(verdicts.filter(({ order, verdict }) => order !== 'none' && (order === 'stream' ? verdict === 'race' : verdict !== ''))).toEqual(
    [],
  );
});

it('returns no −0 from a repeated exchange', () => expect(stdout).toContain('positive'));

it('shows no probe in the error of a yield*', () => {
  expect(stdout).toContain('is not iterable');
  expect(stdout).not.toContain('__tc');
});
