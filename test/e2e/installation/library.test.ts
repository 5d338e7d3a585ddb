// The main export of the package. The soak test `installation` runs its examples from the packed file and from Git.

import { execFileSync, spawn } from 'node:child_process';
import { existsSync, mkdirSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { compileFunction, createContext, runInContext } from 'node:vm';
import { expect, it, onTestFinished, vi } from 'vitest';
import { isAlive } from '../../../src/host/runFolder/writers.ts';
import { identifyProcess } from '../../../src/host/system/processes.ts';
import { checkLibraryExamples } from '../../support/libraryExamples.ts';
import { lazily } from '../support/inTurn.ts';
import { recordSource } from '../support/record.ts';
import { runCliHere } from '../support/runCliHere.ts';
import { makeFolder, root, run } from '../support/runs.ts';

const { record, openTrace } = createRequire(import.meta.url)('trace-concurrency');

const app = `const { port1, port2 } = new MessageChannel();
  port2.once('message', async () => { console.log('got'); throw new Error('no'); });
  port1.postMessage(1);`;
const recorded = lazily(async () => {
  const cwd = makeFolder();
  writeFileSync(join(cwd, 'app.cjs'), app);
  return { cwd, trace: await record(['app.cjs'], { cwd, out: 'a.ctrace' }) };
});

it('has the rows of the exports, and the ending of a program that fails', async () => {
  const { cwd, trace } = await recorded();
  expect(trace).toMatchObject({ exitCode: 1, stdout: 'got\n', timedOut: false });
  await runCliHere(cwd, 'export', 'a.ctrace', '--format=ndjson', '-o', 'a.ndjson');
  const lines = readFileSync(join(cwd, 'a.ndjson'), 'utf8').trim().split('\n');
  const rows = Object.groupBy(lines.map(JSON.parse), ({ type }) => type);
  expect([[...trace.tasks()], [...trace.events()], [...trace.messages()]]).toEqual([rows.task, rows.event, rows.message]);
  const json = async (command) => JSON.parse((await runCliHere(cwd, command, '--json', 'a.ctrace')).stdout);
  expect([...trace.steps()]).toEqual((await json('steps')).steps);
  expect(trace.findings()).toEqual((await json('check')).findings);
});

it('orders a send before its receive, and refuses an unknown id', async () => {
  const trace = await openTrace(join((await recorded()).cwd, 'a.ctrace'));
  const [{ send, receive }] = trace.messages();
  expect([trace.happensBefore(send, receive), trace.happensBefore(receive, send)]).toEqual([true, false]);
  expect(() => trace.happensBefore(send, `${receive}0000`)).toThrow(expect.objectContaining({ code: 'INVALID_ARGUMENT' }));
});

it('stops a program after its time, and has its trace', async () => {
  const cwd = makeFolder();
  writeFileSync(join(cwd, 'idle.cjs'), "require('node:fs').writeFileSync('started', ''); setTimeout(() => {}, 120_000);");
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  onTestFinished(() => void vi.useRealTimers());
  const recording = record(['idle.cjs'], { cwd, timeoutMs: 1e9 });
  await vi.waitUntil(() => existsSync(join(cwd, 'started')), { timeout: 60_000 });
  vi.advanceTimersByTime(1e9);
  expect(await recording).toMatchObject({ exitCode: null, timedOut: true });
  expect([...(await recording).tasks()]).not.toEqual([]);
});

const library = JSON.stringify(join(root, 'dist/library.cjs'));
const idle =
  "require('node:fs').writeFileSync('pid.new', String(process.pid)); require('node:fs').renameSync('pid.new', 'pid'); setTimeout(() => {}, 120_000);";

/** Resolves with the process that runs {@link idle}. */
async function idleProcessIn(cwd: string) {
  await vi.waitUntil(() => existsSync(join(cwd, 'pid')), { timeout: 60_000 });
  return identifyProcess(Number(readFileSync(join(cwd, 'pid'), 'utf8')));
}

it('a signal ends a program that ignores SIGTERM, and gives its trace', async () => {
  const [cwd, stop] = [makeFolder(), new AbortController()];
  writeFileSync(join(cwd, 'app.cjs'), `process.on('SIGTERM', () => {}); ${idle}`);
  const recording = record(['app.cjs'], { cwd, signal: stop.signal });
  const program = await idleProcessIn(cwd);
  stop.abort();
  expect([(await recording).timedOut, isAlive(program)]).toEqual([false, false]);
  expect([...(await recording).tasks()]).not.toEqual([]);
  await expect(record(['app.cjs'], { cwd, signal: stop.signal })).rejects.toBe(stop.signal.reason);
});

it('the program ends with a caller that is killed, and its folder does not stay', async () => {
  const [cwd, temporary] = [makeFolder(), makeFolder()];
  writeFileSync(join(cwd, 'idle.cjs'), idle);
  const script = `require(${library}).record(['idle.cjs'], { env: { ...process.env, TMPDIR: '${cwd.replaceAll('\\', '/')}' } })`;
  const caller = spawn(process.execPath, ['-e', script], { cwd, env: { ...process.env, TMPDIR: temporary }, stdio: 'ignore' });
  onTestFinished(() => void caller.kill('SIGKILL'));
  const program = await idleProcessIn(cwd);
  if (process.platform !== 'win32') expect(readdirSync(temporary)).toHaveLength(1);
  caller.kill('SIGKILL');
  await expect.poll(() => isAlive(program)).toBe(false);
  await expect.poll(() => readdirSync(temporary)).toEqual([]);
});

const caller = `require('node:fs').writeFileSync('app.cjs', 'async function inner() {} inner(); setTimeout(() => {}, Number(process.env.STAY_MS));');
  require(${library}).record(['app.cjs']).then((trace) => console.log([...trace.tasks()].some(({ name }) => name === 'inner'), trace.missing()));`;

it('has the calls of the program within a traced caller, whose trace lists it as one process with a run of its own', async () => {
  const { stdout, trace } = await recordSource('caller.cjs', caller, [], { env: { ...process.env, STAY_MS: '2500' } });
  const outer = await openTrace(trace);
  expect(stdout).toBe('true []\n');
  expect([...outer.tasks()].map(({ name }) => name)).not.toContain('inner');
  expect(outer.missing()).toEqual([expect.stringMatching(/cli\.cjs run .* belongs to another recording/)]);
});

it('has the calls of the program under coverage', async () => {
  const cwd = makeFolder();
  writeFileSync(join(cwd, 'caller.cjs'), caller);
  const env = { ...process.env, STAY_MS: '0', NODE_V8_COVERAGE: join(cwd, 'coverage') };
  expect((await run(process.execPath, ['caller.cjs'], { cwd, env })).stdout).toBe('true []\n');
});

it('returns arrays and objects of the realm that has loaded it, as a test in Jest needs', async () => {
  const context = createContext({ process, Buffer, structuredClone, TextDecoder, TextEncoder, performance });
  const module = { exports: {} as { openTrace: typeof openTrace } };
  const code = readFileSync(join(root, 'dist/library.cjs'), 'utf8');
  compileFunction(code, ['module', 'exports', 'require'], { parsingContext: context })(
    module,
    module.exports,
    createRequire(import.meta.url),
  );
  const findings = (await module.exports.openTrace(join((await recorded()).cwd, 'a.ctrace'))).findings();
  expect(runInContext('(list) => [list instanceof Array, list[0] instanceof Object].join()', context)(findings)).toBe('true,true');
});

it("hides the caller's test runner, and refuses a second recording to the same file", async () => {
  const options = { cwd: makeFolder(), out: 'a.ctrace', env: { ...process.env, NODE_TEST_CONTEXT: 'child' } };
  writeFileSync(join(options.cwd, 'app.cjs'), "process.stdout.write(String('NODE_TEST_CONTEXT' in process.env));");
  const first = record(['app.cjs'], options);
  await expect(record(['app.cjs'], options)).rejects.toMatchObject({ code: 'INVALID_ARGUMENT' });
  expect((await first).stdout).toBe('false');
});

it.each([
  ['RECORDING_FAILED', (cwd) => record(['app.cjs'], { cwd: join(cwd, 'app.cjs') })],
  ['INVALID_ARGUMENT', () => record(['app.cjs'], { timeoutMs: -1 })],
  ['RECORDING_FAILED', (cwd) => record(['app.cjs'], { cwd: join(cwd, 'missing') })],
  ['INVALID_ARGUMENT', () => record(['app.cjs'], { signal: {} })],
  ['INVALID_ARGUMENT', () => record('app.cjs')],
  ['INVALID_ARGUMENT', () => record(['app.cjs'], { timeout: 5 })],
  ['RECORDING_FAILED', (cwd) => record(['--', 'no-such-command'], { cwd, out: 'a.ctrace' })],
  ['INPUT_MISSING', (cwd) => openTrace(join(cwd, 'missing.ctrace'))],
  ['TRACE_NOT_A_TRACE', (cwd) => openTrace(join(cwd, 'app.cjs'))],
])('rejects bad input with %s (%#)', async (code, call) => await expect(call((await recorded()).cwd)).rejects.toMatchObject({ code }));

it('changes no global and adds no listener when it is imported', () => {
  const state =
    '[Reflect.ownKeys(globalThis).length, process.eventNames().length, Error.stackTraceLimit, Promise.prototype.then, setTimeout]';
  const script = `const before = ${state}; require('trace-concurrency'); ${state}.every((each, at) => each === before[at])`;
  expect(execFileSync(process.execPath, ['-p', `String(eval(${JSON.stringify(script)}))`], { cwd: root, encoding: 'utf8' })).toBe('true\n');
});

it('has examples that pass a strict compiler, and that fail only for a faulty program', async () => {
  const cwd = makeFolder();
  writeFileSync(join(cwd, 'package.json'), '{ "type": "module" }');
  mkdirSync(join(cwd, 'node_modules'));
  symlinkSync(root, join(cwd, 'node_modules/trace-concurrency'), 'junction');
  await checkLibraryExamples(cwd);
});
