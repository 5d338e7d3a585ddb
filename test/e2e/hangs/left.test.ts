// What is left at the end of real runs, who holds their waits, and what has happened to their things.

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { PassThrough } from 'node:stream';
import { describe, expect, it, onTestFinished } from 'vitest';
import { findLeftAt } from '../../../src/analysis/left/findLeft.ts';
import { observationsOf } from '../../../src/analysis/observations.ts';
import { criticalPath } from '../../../src/analysis/path/criticalPath.ts';
import { stopDelayOf } from '../../../src/analysis/stopDelay.ts';
import { createCheckReport } from '../../../src/cli/check/checkReport.ts';
import { reportHistory } from '../../../src/cli/check/historyReport.ts';
import { type ReportedLeft, reportLeft } from '../../../src/cli/check/leftReport.ts';
import { reportRun } from '../../../src/cli/summary/runReport.ts';
import { historyMarkdown } from '../../../src/cli/tools/historyMarkdown.ts';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { valueOrNull } from '../../../src/host/valueOrNull.ts';
import { realThresholds } from '../../support/anySpeed.ts';
import { nodes } from '../../support/nodes.ts';
import { storedPathOf } from '../../support/storedRuleTraces.ts';
import { checkTrace } from '../../support/traceInvariants.ts';
import { env, makeProject, node, secret, start } from '../support/leftProject.ts';
import { record } from '../support/record.ts';
import { runCliHere } from '../support/runCliHere.ts';
import { commandLine, programs, run } from '../support/runs.ts';
import { untilAsleep } from '../support/untilAsleep.ts';

/** Compares with the comments of the program, in which `…` stands for any text. */
function expectAnnounced(left: readonly ReportedLeft[], program: string, isStopped = false): void {
  const announced = readFileSync(join(programs, 'left', program), 'utf8')
    .split('\n')
    .flatMap((line, at) => (/[;,{] \/\/ /.test(line) ? [`${at + 1} ${line.split(' // ')[1]}`] : []))
    .filter((text) => isStopped || !text.includes(' handle: '));
  const found = left.toSorted((a, b) => a.place.line - b.place.line).map(({ place, kind, message }) => `${place.line} ${kind}: ${message}`);
  const patternOf = (text: string) => new RegExp(`^${text.replaceAll(/[$()*+.?[\\\]^{|}]/g, '\\$&').replaceAll('…', '.*')}$`);
  expect(found).toEqual(announced.map((text) => expect.stringMatching(patternOf(text))));
}

const recordWithSnapshot: typeof record = (args, options) => record(args, { ...options, takesHeapSnapshot: true });
const leftOf = (path: string) => createCheckReport(loadTrace(path).trace, null).left;
const snapshotsOf = (path: string) => observationsOf(loadTrace(path).trace, 'heapSnapshot').map(({ outcome }) => outcome);

describe.each(nodes)('under Node $version', ({ path, version }) => {
  it('an unread clone of a response is left, but not the copy of a request that fetch keeps', async () => {
    const { trace } = await record(['bodies.mjs'], { node: path, cwd: makeProject() });
    // Node.js 26 clones a body without calling `tee`, so the tracer does not learn of either copy.
    if (version === '26') expect(leftOf(trace)).toEqual([]);
    else expectAnnounced(leftOf(trace), 'bodies.mjs');
  });

  it('a run ends with what is still there, and each thing has its history', async () => {
    const { trace: file } = await record(['leftovers.mjs'], { node: path, cwd: makeProject() });
    const { trace } = loadTrace(file);
    const { left } = createCheckReport(trace, null);
    expectAnnounced(left, 'leftovers.mjs');
    expect(left.slice(0, 2).map(({ kind }) => kind)).toEqual(['child', 'stream']);
    expect(left.find(({ place }) => place.line === 17)?.related).toMatchObject([{ message: 'It was passed to this listener for "entry"' }]);
    const stepsAt = (line: number) =>
      reportHistory(trace, `leftovers.mjs:${line}`).things[0].steps.map(({ message, place }) => `${message} ${place?.line ?? ''}`.trim());
    expect(stepsAt(9)).toEqual(['created, in top-level code 9', 'written to, in top-level code 10', 'has unread data and no reader (4 B)']);
    expect(stepsAt(42)).toEqual(['created, in top-level code 42', 'has started', 'has exited', 'its pipes have closed']);
    expect(stepsAt(44)).toEqual(['created, in top-level code 44', 'cleared, in cancel 46']);
    expect(stepsAt(36)).toEqual(['requested, in update 36', 'granted, in update 36']);
    expect(historyMarkdown(trace, 'leftovers.mjs:46')).toMatch(/A timer of setTimeout.*cleared, in cancel/s);
    expect(() => reportHistory(trace, 'leftovers.mjs:1')).toThrow('found no resource at leftovers.mjs:1');
    const [{ timeNs: spawnedNs }] = reportHistory(trace, 'leftovers.mjs:42').things[0].steps.slice(1);
    const kindsAt = (ns: number) => findLeftAt(trace, ns).map(({ kind, location }) => `${kind} ${location.line}`);
    expect(kindsAt(spawnedNs + 1e6)).toContain('wait 42');
    // Of a long run, `run` loads only the end. What was made in that part is known, but not how much came before.
    const gaps = [{ reason: 'notLoaded', fromNs: 0, toNs: 1 }] as const;
    const ofEnd = reportLeft({ ...trace, threads: trace.threads.map((thread) => ({ ...thread, gaps })) });
    const ofThings = (all: readonly ReportedLeft[]) => all.filter(({ kind }) => /stream|listeners|child|timers/.test(kind));
    expect(ofThings(ofEnd).map(({ place }) => place)).toEqual(ofThings(left).map(({ place }) => place));
    expect(ofEnd.find(({ kind }) => kind === 'timers')?.message).toMatch(/^At least \d+ /);
    expect([kindsAt(spawnedNs + 1e6).includes('child 42'), kindsAt(1)]).toEqual([false, []]);
  });

  it('a stream that the collector takes right after a use has its state after that use', async () => {
    const { trace } = await record(['--', path, '--expose-gc', 'collected.mjs'], { node: path, cwd: makeProject() });
    expectAnnounced(leftOf(trace), 'collected.mjs');
  });

  it('work without an await is left at the line that has started it', async () => {
    const { trace } = loadTrace((await recordWithSnapshot(['callbacks.mjs'], { node: path, cwd: makeProject() })).trace);
    const { left } = createCheckReport(trace, null);
    expectAnnounced(left, 'callbacks.mjs');
    expect(left.find(({ kind }) => kind === 'stream')?.related).toMatchObject([
      { message: 'process.exit() was called here', place: { line: 43 } },
    ]);
    const beforeEnd = findLeftAt(trace, trace.threads[0].endNs - 1);
    const linesOf = (kind: string) => beforeEnd.flatMap((each) => (each.kind === kind ? [each.location.line] : []));
    expect(linesOf('stream')).not.toContain(33);
    const lines = linesOf('handle');
    // The client of line 33 was closed, and its await has only coincided with the connection of line 32.
    expect([31, 32, 33].filter((line) => lines.includes(line))).toEqual([31, 32]);
  });

  const ordinary = `import { Writable } from 'node:stream';
import { transaction } from 'library';
new Writable({ write: (_chunk, _encoding, done) => done() }).write('text');
await transaction(async () => await new Promise(setImmediate));`;

  it('what the passing tests of a run provoke is not left, but what any program has is left if the run fails', async () => {
    const tested = `import { PassThrough } from 'node:stream';
import { test } from 'node:test';
test('writes', () => void new PassThrough().write('text'));`;
    const cwd = makeProject({ 'tested.mjs': tested, 'failed.mjs': `${ordinary}\nprocess.exitCode = 1;` });
    const kindsLeftBy = async (file: string) => leftOf((await record([file], { node: path, cwd })).trace).map(({ kind }) => kind);
    expect(await kindsLeftBy('tested.mjs')).toEqual([]);
    expect(await kindsLeftBy('failed.mjs')).toEqual(['stream', 'dropped-promise']);
  });

  it('a healthy run leaves nothing, not even what any program has, and a tidy one gets no heap snapshot', async () => {
    const cwd = makeProject({ 'ordinary.mjs': ordinary });
    const { trace } = await recordWithSnapshot([join(programs, 'inSequence.cjs'), 'tidy.mjs', 'ordinary.mjs'], { node: path, cwd });
    expect([leftOf(trace), snapshotsOf(trace)]).toEqual([[], []]);
  });

  it('a heap snapshot says who holds each wait, and only names of the source are kept', async () => {
    const members = `const jobs = new (class Jobs extends Array {})();
const byId = { [process.env.SECRET]: new (require('events'))() };
void (async () => await new Promise((resolve) => jobs.push({ resolve })))();
void (async () => await require('events').once(byId[process.env.SECRET], 'alert'))();
globalThis.members = () => [jobs, byId];`;
    const cwd = makeProject({
      'members.cjs': members,
      'main.mjs': "import './holders.mjs'; import './members.cjs'; import './answered.mjs';",
    });
    const before = readdirSync(cwd);
    const { trace, code } = await recordWithSnapshot(['main.mjs'], { node: path, cwd, env });
    const left = leftOf(trace);
    const leftIn = (file: string) => left.filter(({ place }) => place.file.endsWith(file));
    expectAnnounced(leftIn('holders.mjs'), 'holders.mjs');
    // A call is left if its request is answered first, and a promise if a library waits for it in vain.
    expectAnnounced(leftIn('answered.mjs'), 'answered.mjs');
    // A subclass of Array and an object with keys are collections.
    const holders = leftIn('members.cjs').map(({ message }) => message.split('settled through: ')[1]);
    expect(holders.sort()).toEqual(['a listener for "alert" on byId[…] (members.cjs:2).', 'jobs (members.cjs:1).']);
    const loaded = loadTrace(trace).trace;
    expect(leftIn('holders.mjs')[0].message).toContain('could have been settled through');
    expect([code, loaded.header.gaps, checkTrace(loaded), readdirSync(cwd)]).toEqual([0, [], [], before]);
    expect(loaded.header.durationNs).toBe(loaded.threads[0].endNs);
    expect(readFileSync(trace, 'latin1')).not.toContain(secret);
  });
});

it('"check PID" and a stop take a snapshot each, and the signal still ends the program', async () => {
  const cwd = makeProject();
  const started = Promise.withResolvers<string>();
  // A snapshot must not count as a stall.
  const options = { node, cwd, env, onOutput: started.resolve, thresholds: { stallNs: realThresholds.stallNs } };
  const ending = recordWithSnapshot(['--variables', 'holders.mjs', 'stay'], options);
  const pid = Number(await started.promise);
  let hasEnded = false;
  onTestFinished(() => void (hasEnded || valueOrNull(() => process.kill(pid, 'SIGKILL'))));
  const checked = await runCliHere(cwd, 'check', '--json', String(pid));
  expectAnnounced(JSON.parse(checked.stdout).left, 'holders.mjs', true);
  expect(checked.stdout).toContain('can still be settled through');
  await untilAsleep(pid);
  process.kill(pid, 'SIGINT');
  const { trace } = await ending;
  hasEnded = true;
  const report = new PassThrough({ encoding: 'utf8' });
  reportRun({ trace, stillRunning: [], failure: null }, null, false, report as never);
  const lines = report.read().split('\n');
  expect(lines.filter((line) => line.startsWith('left: '))).toHaveLength(4);
  expect(lines).toContainEqual(expect.stringMatching(/^Stopped by SIGINT/));
  expect(snapshotsOf(trace)).toEqual(['taken', 'taken']);
  const stopped = loadTrace(trace).trace;
  expect(observationsOf(stopped, 'stopSignalled')).toHaveLength(1);
  // A record from within the snapshot would make each wait look longer.
  expect(observationsOf(stopped, 'memoryStep')).toEqual([]);
  // The time of the snapshot is no part of the run.
  expect([stopped.header.durationNs, stopDelayOf(stopped)]).toEqual([stopped.threads[0].endNs, 0]);
  expect(stopped.threads[0].endNs).toBe(observationsOf(stopped, 'heapSnapshot')[1].timeNs);
  expect([...criticalPath(stopped)].at(-1)?.endNs).toBe(stopped.threads[0].endNs);
  expect(createCheckReport(loadTrace(trace).trace, null).findings.map(({ rule }) => rule)).not.toContain('event-loop-blocked');
});

it('a process does not wait for the holders when the run folder is gone', async () => {
  const source =
    "require('fs').rmSync('run.ctrace-run', { recursive: true });\nconsole.log(process.pid);\nvoid (async () => await new Promise(() => {}))();";
  const { report } = await start(makeProject({ 'cleans.cjs': source }), 'cleans.cjs');
  expect(await report).toContain('was deleted while the program ran');
});

it.runIf(process.platform === 'linux')('"check" says in one line that its output cannot be written', async () => {
  const trace = storedPathOf('late-listener/example.ts');
  const { code, stderr } = await run('sh', ['-c', '"$@" > /dev/full', 'sh', node, commandLine, 'check', trace], {});
  expect([code, stderr]).toEqual([2, expect.stringMatching(/^trace-concurrency: stdout: cannot be written: .*\n$/)]);
});

it('a child that its parent kills gets no snapshot, and a large heap none by itself', async () => {
  const cwd = makeProject({
    'parent.cjs': `const child = require('child_process').spawn(process.execPath, ['holders.mjs', 'stay']);
child.stdout.once('data', () => child.kill());
child.on('exit', (_, signal) => console.log(signal));
globalThis.large = Array.from({ length: 8 }, () => new Array(1e6).fill(0.5));
void (async () => await new Promise(() => {}))();`,
  });
  const { trace, stdout } = await recordWithSnapshot(['parent.cjs'], { node, cwd, env });
  expect([stdout, snapshotsOf(trace)]).toEqual(['SIGTERM\n', ['too large']]);
  expect(createCheckReport(loadTrace(trace).trace, null).leftNotes).toEqual([
    expect.stringContaining('too large for an automatic snapshot'),
  ]);
});

it('ten thousand streams take few records and are a lower bound, and a lock has no release that was not recorded', async () => {
  const source = `const { Readable } = require('stream');
for (let count = 0; count < 1e4; count++) new Readable({ read() {} }).push('text');
const file = { lock: (_name, done) => setImmediate(done) };
file.lock('job', () => setImmediate(() => {}));`;
  const { trace } = await record(['--level', 'full', 'many.cjs'], { node, cwd: makeProject({ 'many.cjs': source }) });
  expect(loadTrace(trace).trace.observations.length).toBeLessThan(1000);
  expect(leftOf(trace)).toMatchObject([{ message: expect.stringMatching(/^At least \d+ streams \(Readable\) have unread data/) }]);
  const lock = reportHistory(loadTrace(trace).trace, 'many.cjs:4').things.find(({ kind }) => kind === 'lock');
  expect(lock?.steps.map(({ message }) => message.split(',')[0])).toEqual(['requested', 'granted']);
});

it('a signal ends a program with a waiting call also while a read blocks its event loop', async () => {
  const source = `const fs = require('fs');
void (async () => await new Promise(() => {}))();
setTimeout(() => { fs.writeSync(1, String(process.pid)); fs.readSync(0, Buffer.alloc(1)); }, 100);`;
  const { pid, report } = await start(makeProject({ 'spins.cjs': source }), 'spins.cjs');
  process.kill(pid, 'SIGTERM');
  expect(await report).toContain('Stopped by SIGTERM');
});
