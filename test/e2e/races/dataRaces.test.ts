// The rule `data-race` on real threads: the forms of accesses and of order, and where it says that it has not checked.

import { readFileSync } from 'node:fs';
import { beforeAll, describe, expect, it } from 'vitest';
import { describeCutSearches } from '../../../src/analysis/cutSearches.ts';
import { findDataRaces } from '../../../src/analysis/memory/dataRaces.ts';
import { observationsOf } from '../../../src/analysis/observations.ts';
import { dataRace } from '../../../src/analysis/rules/data-race/rule.ts';
import { threadName } from '../../../src/analysis/threadNames.ts';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { numberFindings } from '../../../src/viewmodel/run/numberFindings.ts';
import { checkTrace } from '../../support/traceInvariants.ts';
import { record, recordSource } from '../support/record.ts';
import { runCliHere } from '../support/runCliHere.ts';

function judge(trace) {
  const found = dataRace.find(trace);
  return { trace, found, unchecked: describeCutSearches(trace).join('\n') };
}

describe('the forms of accesses and of order', () => {
  const source = readFileSync(new URL('../../programs/memory/forms.mjs', import.meta.url), 'utf8').split('\n');
  const linesWith = (comment) => source.flatMap((text, at) => (text.endsWith(`// ${comment}`) ? at + 1 : []));
  let run: ReturnType<typeof judge>;
  let path: string;
  beforeAll(async () => {
    path = (await record(['--variables', 'memory/forms.mjs'], { node: process.execPath })).trace;
    run = judge(loadTrace(path).trace);
  });

  it('finds the races, and no others', () => {
    expect(checkTrace(run.trace)).toEqual([]);
    expect([...new Set(run.found.map(({ location }) => location.line))]).toEqual(linesWith('race'));
  });

  it('names the lines whose order or bytes are unknown', () => {
    expect([...new Set(Array.from(run.unchecked.matchAll(/mjs:(\d+)/g), ([, line]) => Number(line)))]).toEqual(linesWith('not checked'));
  });

  it('records a loop as one range, and few steps for a thread that spins', () => {
    expect(observationsOf(run.trace, 'memoryRange').filter(({ count }) => count > 30_000)).toHaveLength(3);
    expect(observationsOf(run.trace, 'memoryStep').length).toBeLessThan(20_000);
  });

  it('flags both accesses, each on its thread', () => {
    const [{ flag, otherFlags }] = numberFindings(run.trace, [{ ...run.found[0], rule: 'data-race' }], {
      fromNs: 0,
      toNs: Infinity,
    }).findings;
    expect(otherFlags).toHaveLength(1);
    expect(otherFlags[0].rowKeys).not.toEqual(flag.rowKeys);
  });

  it('follows a value to the write of another thread', async () => {
    expect((await runCliHere(process.cwd(), 'why', path, '--output', 'left')).stdout).toMatch(
      /probably comes from .*, which ran a\[5\] = 42/,
    );
  });

  it('raises no alarm in a process with an addon', () => {
    const doubt = { ...observationsOf(run.trace, 'memoryStep')[0], kind: 'memoryDoubt', reason: 'addon' };
    const verdict = judge({ ...run.trace, observations: [...run.trace.observations, doubt] });
    expect([verdict.found, verdict.unchecked]).toEqual([[], expect.stringContaining('native addon')]);
  });

  it('raises no alarm after a step that a terminated worker could not record', () => {
    const lost = observationsOf(run.trace, 'memoryStep').find(({ step }) => step === 'atomic write');
    const { found, unchecked } = judge({ ...run.trace, observations: run.trace.observations.filter((each) => each !== lost) });
    expect([...new Set(found.map(({ location }) => location.line))]).toEqual(linesWith('race').slice(0, -2));
    expect(unchecked).toContain('where records are missing');
  });
});

it.each([
  '({ 3: x }) => x',
  '(a) => { const { ...copy } = a.subarray(0, 4); }',
  '(a) => { let x; ({ 3: x } = a); }',
  '(a) => { for (const { 3: x } of [a]); }',
  '(a) => { const [{ 3: x }] = [a]; }',
  '(a) => { const [, , , x] = a; }',
])('does not pass over the read of %s in silence', async (read) => {
  await expectUnchecked('a[3] = 1', `const read = ${read}; read(a)`);
});

it('does not pass over the elements that an iterator reads after it has let another thread go on', async () => {
  await expectUnchecked(
    'while (!Atomics.load(a, 9)); a[3] = 1',
    'let at = 0; for (const x of a.subarray(0, 4)) if (at++ === 0) Atomics.store(a, 9, 1)',
  );
});

/** A worker runs `write`, and the main thread `read`. */
async function expectUnchecked(write: string, read: string): Promise<void> {
  const source = `const { isMainThread, Worker, workerData } = require('node:worker_threads');
    const a = workerData ?? new Int32Array(new SharedArrayBuffer(40));
    if (!isMainThread) { ${write}; }
    else { new Worker(__filename, { workerData: a }); ${read}; }`;
  const { found, unchecked } = judge(loadTrace((await recordSource('app.cjs', source, ['--variables'])).trace).trace);
  expect([found, unchecked]).toEqual([[], expect.stringMatching(/not checked between .*app\.cjs:3/)]);
}

describe('workers that have exited', () => {
  const source = `import { isMainThread, Worker, workerData } from 'node:worker_threads';
    const { a, at } = workerData ?? { a: new Int32Array(new SharedArrayBuffer(32)) };
    if (isMainThread) {
      const workers = [0, 1, 2].map((at) => new Worker(import.meta.filename, { workerData: { a, at } }));
      new Worker("process.getBuiltinModule('worker_threads').workerData[3]++", { eval: true, workerData: a });
      workers[1].on('exit', () => a[1]);
      try { a.forEach(() => JSON.parse('')); } catch {}
      while (workers.some(({ threadId }) => threadId > 0)) await new Promise((wake) => setTimeout(wake, 20));
      await workers[2].terminate();
      a[2];
      a[0];
      try { Atomics.add(a, 9, 1); } catch ({ stack }) { console.log(stack); }
    } else { a[at] = 1; if (at === 0) { a[4] = 1; a[5] = 1; a[6] = 1; a[7] = 1; } }`;
  let run: Awaited<ReturnType<typeof recordSource>>;
  let verdict: ReturnType<typeof judge>;
  beforeAll(async () => {
    run = await recordSource('exits.mjs', source, ['--variables']);
    verdict = judge(loadTrace(run.trace).trace);
  });

  it('order what their parent does afterwards', () => expect(findDataRaces(verdict.trace)).toEqual([]));
  it('are not checked without probes', () => expect(verdict.unchecked).toMatch(/^[^\n]* in the thread eval(?!.*in the thread)/s));
  it('are not checked if only another file has probes', () => {
    const { trace } = verdict;
    const evaluated = observationsOf(trace, 'memoryStep').find(({ task }) => /^eval/.test(threadName(trace, trace.tasks.thread[task])));
    const task = Array.from(trace.values.rows.task).with(0, evaluated.task);
    expect(judge({ ...trace, values: { ...trace.values, rows: { ...trace.values.rows, task } } }).unchecked).toContain(
      'in the thread eval',
    );
  });
  it('leave the receiver in a stack frame', () => expect(run.stdout).toContain('at Atomics.add'));
  it('have a count of the doubts that are left out, and a command that shows it', async () => {
    expect((await runCliHere(process.cwd(), 'check', run.trace)).stdout).toContain('for 2 more of these pairs');
  });
});

describe('a race that cannot be checked', () => {
  it.each([
    ['run --variables', [], ''],
    ['WebAssembly', ['--variables'], 'new WebAssembly.Memory({ initial: 1, maximum: 1, shared: true });'],
    ['vm context', ['--variables'], `process.getBuiltinModule('vm').runInNewContext('new Int8Array(b)', { b: a.buffer })[0];`],
    ['first 200,000 operations', ['--variables'], 'for (let i = 0; i < 200_000; i++) Atomics.add(a, 0, 1);'],
  ])('says "%s", and is no finding', async (reason, options, code) => {
    const source = `import { isMainThread, Worker, workerData } from 'node:worker_threads';
      const a = workerData ?? new Int32Array(new SharedArrayBuffer(4));
      if (isMainThread) { ${code} new Worker(import.meta.filename, { workerData: a }); }
      a[0]++;`;
    const { trace, found, unchecked } = judge(loadTrace((await recordSource('race.mjs', source, options)).trace).trace);
    expect(observationsOf(trace, 'memoryDoubt')).not.toEqual([]);
    expect(found).toEqual([]);
    expect(unchecked).toContain(reason);
  });
});
