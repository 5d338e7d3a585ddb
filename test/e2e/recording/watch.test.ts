// Level `watch`: programs behave the same, and their traces have the long waits and the requests.

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { findOverfills } from '../../../src/analysis/failures/overfilledBuffers.ts';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { tickNs } from '../../../src/model/contract/levels.ts';
import { countActivities, countRequests } from '../../../src/report/activityCounts.ts';
import { realThresholds } from '../../support/anySpeed.ts';
import { nodes } from '../../support/nodes.ts';
import { onlyThorough } from '../../support/thorough.ts';
import { checkTrace } from '../../support/traceInvariants.ts';
import { startDirectly } from '../support/directRun.ts';
import { record } from '../support/record.ts';
import { exportLines, exportLinesOf, type Line, makeFolder, programs, run } from '../support/runs.ts';

const watch = ['--level', 'watch'] as const;

const endings: readonly (readonly [how: string, source: string])[] = [
  ['an error of an async function', 'async function f(): Promise<void> {\n  await null;\n  throw new Error("late");\n}\nawait f();\n'],
  ...onlyThorough(
    [
      'a printed stack trace',
      'async function f(): Promise<void> {\n  await null;\n  console.log(new Error("here").stack);\n}\nawait f();\n',
    ],
    ['a promise that never settles', 'console.log(1);\nawait new Promise(() => {});\n'],
  ),
  ['process.exit during a wait', 'setTimeout(() => process.exit(7), 5);\nawait new Promise(() => {});\n'],
];

const waitsFile = join(programs, 'levels/waits.mjs');
const longLines = new Set(
  readFileSync(waitsFile, 'utf8')
    .split('\n')
    .flatMap((text, at) => (text.endsWith('// long') ? [at + 1] : [])),
);

/** The waits of over 0.5 ms at the marked lines. A `for await` counts once, because it also has short waits, which a busy machine prolongs. */
function longWaits(lines: readonly Line[]): readonly string[] {
  const byId = new Map(lines.map((line) => [line.id, line]));
  const nameOf = (task: unknown): unknown => (String(byId.get(task)?.kind).startsWith('async function') ? byId.get(task)!.name : '-');
  const texts = lines.flatMap(({ type, source, task, reason, awaited, startNs, endNs }) => {
    const place = source as { file: string; line: number } | null;
    const line = place?.file.endsWith('waits.mjs') ? place.line : 0;
    if (type !== 'wait' || !longLines.has(line) || !String(reason).endsWith('await') || Number(endNs) - Number(startNs) < 500_000)
      return [];
    const caller = byId.get(task)!.kind === 'async function' ? nameOf(byId.get(task)!.parent) : '-';
    return [`${line}: ${reason} in ${nameOf(task)} of ${caller}, for ${nameOf(awaited)}`];
  });
  return texts.filter((text, at) => !text.includes('for await') || texts.indexOf(text) === at).sort();
}

const fullRuns = new Map<string, Promise<readonly Line[]>>();
afterAll(() => fullRuns.clear());

/** The lines of waits.mjs at level `full`. Each variant is recorded once. */
function fullLines(node: string, mode: string): Promise<readonly Line[]> {
  const key = `${node} ${mode}`;
  if (!fullRuns.has(key)) fullRuns.set(key, recordWaits(node, mode, 'full'));
  return fullRuns.get(key)!;
}

async function recordWaits(node: string, mode: string, level: string): Promise<readonly Line[]> {
  return exportLines((await record(['--level', level, '--write-mode', mode, waitsFile], { node })).trace);
}

it('a thread under load omits short calls, says so, and records each long wait of the full level', async () => {
  const full = await fullLines(process.execPath, 'mapped');
  const traced = await record([...watch, join(programs, 'levels/loaded.mjs')], { node: process.execPath });
  const { trace } = loadTrace(traced.trace);
  expect(checkTrace(trace)).toEqual([]);

  const lines = exportLinesOf(traced.trace, 'task', 'wait', 'event', 'span');
  const measuredNs = Number(lines.find(({ name }) => name === 'measured')!.timeNs);
  expect(lines.find(({ kind }) => kind === 'watch')).toMatchObject({ name: 'sampled' });
  const isShortCall = ({ type, name, createdNs, settledNs }: Line): boolean =>
    type === 'task' && name === 'short' && Number(createdNs) > measuredNs && Number(settledNs) - Number(createdNs) < 5e6;
  expect(lines.filter(isShortCall).length).toBeLessThan(Number(traced.stdout) / 2);
  expect(longWaits(lines)).toEqual(longWaits(full));
});

it('records the line that fills a stream within one turn, after many harmless writes', async () => {
  const file = join(makeFolder(), 'fills.cjs');
  writeFileSync(
    file,
    `const { PassThrough, Writable } = require('node:stream');
const [healthy, stuck] = [new PassThrough().resume(), new Writable({ objectMode: true, write() {} })];
for (let count = 0; count < 20_000; count++) healthy.write('x');
setTimeout(() => { for (let count = 0; count < 200_000; count++) stuck.write(count); }, 200);`,
  );
  const trace = await startDirectly(process.execPath, file, { level: 'watch' }).trace;
  expect(findOverfills(trace).map(({ source }) => trace.sources.line[source])).toEqual([4]);
});

it('records a long call that follows a stall in the same turn', async () => {
  const file = join(makeFolder(), 'afterStall.cjs');
  const spin = 'for (const start = Date.now(); Date.now() - start < 80; );';
  writeFileSync(file, ['first', 'second', 'third'].map((name) => `setImmediate(async function ${name}() { ${spin} });`).join('\n'));
  const { tasks, strings } = await startDirectly(process.execPath, file, { level: 'watch', thresholds: realThresholds }).trace;
  expect([...tasks.name].map((name) => strings[name])).toEqual(expect.arrayContaining(['first', 'second', 'third']));
});

it.each(['mapped', 'buffered'] as const)(
  'the time in which a call computes after many others is not part of its wait, in %s mode',
  async (writeMode) => {
    const file = join(makeFolder(), 'computes.mjs');
    writeFileSync(
      file,
      `async function quick() {}
async function computes() {
  for (let count = 0; count < 100; count++) quick();
  for (const start = Date.now(); Date.now() - start < 300; );
  await new Promise((resolve) => setTimeout(resolve, 30));
}
computes();`,
    );
    const { tasks, slices, strings } = await startDirectly(process.execPath, file, { level: 'watch', writeMode }).trace;
    const first = [...slices.task].findIndex((task) => strings[tasks.name[task]] === 'computes');
    expect(slices.endNs.at(first) - slices.startNs.at(first)).toBeGreaterThan(290e6);
  },
);

describe.each(nodes)('at level watch under Node $version', ({ path }) => {
  it.each(['mapped', ...onlyThorough('buffered')])(
    'records each long wait of the full level with its line and caller, in %s mode',
    async (mode) => {
      const [full, watched] = [await fullLines(path, mode), await recordWaits(path, mode, 'watch')];
      const expected = longWaits(full);
      expect(new Set(expected.map((text) => Number.parseInt(text, 10)))).toEqual(longLines);
      expect(longWaits(watched)).toEqual(expected);
      const calls = (lines: readonly Line[]): number => lines.filter((line) => line.type === 'task' && line.name === 'quick').length;
      expect(calls(watched)).toBeLessThan(calls(full));
    },
  );

  it('records what a program waits for, although it is killed later', async () => {
    const file = join(makeFolder(), 'hangs.mjs');
    writeFileSync(
      file,
      'async function hangs() {\n  await new Promise(() => {});\n}\nhangs();\nsetTimeout(() => console.log(), 100);\nsetInterval(() => {}, 1e6);',
    );
    const { child, trace } = startDirectly(path, file, { level: 'watch' });
    child.stdout.once('data', () => child.kill('SIGKILL'));
    const { waits, sources } = await trace;
    expect(Array.from({ length: waits.count }, (_, wait) => sources.line[waits.source[wait]])).toContain(2);
  });

  it('has the busy time of a last callback without async functions', async () => {
    const file = join(makeFolder(), 'spins.cjs');
    const spin = 'for (const start = Date.now(); Date.now() - start < 150; );';
    writeFileSync(file, `setTimeout(() => {\n  ${spin}\n  performance.mark('working');\n  ${spin}\n}, 50);`);
    const { threads, events, strings } = await startDirectly(path, file, { level: 'watch' }).trace;
    const workingNs = events.timeNs.at([...events.name].indexOf(strings.indexOf('working')));
    expect(threads[0].unrecordedWork.filter(({ fromNs, toNs }) => fromNs < workingNs && workingNs < toNs)).toHaveLength(1);
  });

  it.each<readonly [string, string]>([
    ['clearTimeout', 'clearTimeout(setTimeout(() => {}, 1000));'],
    ...onlyThorough(['abort', 'new AbortController().abort();']),
  ])('writes nothing for a turn that has short calls and %s', async (_what, statement) => {
    const file = join(makeFolder(), 'turns.mjs');
    writeFileSync(file, `let rest = 20_000;\nasync function step() {\n  ${statement}\n  if (--rest > 0) setImmediate(step);\n}\nstep();`);
    const { header } = await startDirectly(path, file, { level: 'watch' }).trace;
    // Each tick can find one call in progress, however short the calls are.
    expect(header.records).toBeLessThan(1000 + (10 * header.durationNs) / tickNs);
  });

  it('records pipelined requests with their own routes and statuses, each until its response is sent', async () => {
    const traced = await record([...watch, join(programs, 'levels/pipelined.mjs')], { node: path });
    expect(traced.stdout).toBe('/first /second /third\n');
    expect(checkTrace(loadTrace(traced.trace).trace)).toEqual([]);
    const requests = exportLines(traced.trace).filter(({ type, kind }) => type === 'span' && kind === 'request');
    expect(requests.map(({ name, detail }) => `${name} ${detail}`)).toEqual([
      'GET /first HTTP 200',
      'GET /second HTTP 503',
      'GET /third HTTP 201',
    ]);
    const times = ['startNs', 'endNs'].flatMap((key) => requests.map((request) => Number(request[key])));
    expect(times).toEqual(times.toSorted((a, b) => a - b));
  });

  it('counts all requests, and records those that do not end although they came when the budget was used up', async () => {
    const { trace } = loadTrace((await record([...watch, join(programs, 'levels/flood.mjs')], { node: path })).trace);
    expect([countRequests(trace), countActivities(trace, 'request', ['unfinished'])]).toEqual(['3,000 requests', 16]);
  });

  it.runIf(process.platform !== 'win32')('marks a signal that the program handles', async () => {
    const file = join(makeFolder(), 'signal.cjs');
    writeFileSync(
      file,
      `process.on('SIGUSR2', () => clearInterval(timer)).kill(process.pid, 'SIGUSR2');\nconst timer = setInterval(() => {}, 1e6);`,
    );
    const lines = exportLines((await record([...watch, file], { node: path })).trace);
    expect(lines.filter((line) => line.mark === 'signal')).toMatchObject([{ name: 'SIGUSR2' }]);
  });

  it.each(endings)('a program that ends with %s behaves the same when traced', async (_how, source) => {
    const folder = makeFolder();
    writeFileSync(join(folder, 'program.mts'), source);
    const untraced = await run(path, ['program.mts'], { cwd: folder });
    const { trace: _trace, ...traced } = await record([...watch, 'program.mts'], { node: path, cwd: folder, takesHeapSnapshot: true });
    expect(traced).toEqual(untraced);
  });
});
