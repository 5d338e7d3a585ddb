// Where the time of real programs went: to the code that ran, and to a wait only while the thread could have taken up its result.

import { expect, it } from 'vitest';
import { readyFrom } from '../../../src/analysis/account/readiness.ts';
import { outgoingCallsOf } from '../../../src/analysis/activities/callStarts.ts';
import { partsOfCall } from '../../../src/analysis/calls/callParts.ts';
import { observationsOf } from '../../../src/analysis/observations.ts';
import { criticalPath } from '../../../src/analysis/path/criticalPath.ts';
import { predictLine } from '../../../src/analysis/path/predictions.ts';
import { canPredict, savingIfHalved, waitsAtLine } from '../../../src/analysis/path/whatIf.ts';
import { withoutPauses } from '../../../src/analysis/pausable.ts';
import { collectFindings } from '../../../src/analysis/rules/collectFindings.ts';
import { timeOfRequests } from '../../../src/analysis/workload/requestTime.ts';
import { createCheckReport } from '../../../src/cli/check/checkReport.ts';
import { TraceIndex } from '../../../src/layout/traceIndex.ts';
import type { Trace } from '../../../src/model/trace/trace.ts';
import { translateText } from '../../../src/text/translate.ts';
import { describeDelay } from '../../../src/viewmodel/busyText.ts';
import { waitSentence } from '../../../src/viewmodel/detail/waitTarget.ts';
import { plainText } from '../../../src/viewmodel/labels.ts';
import { routesOf } from '../../../src/viewmodel/run/routes.ts';
import { noStalls } from '../../support/anySpeed.ts';
import { actionsOnPath } from '../../support/runTime.ts';
import { storedCwd, traceOfRun } from '../../support/storedRuns.ts';

const routesIn = (trace: Trace) => routesOf(trace, withoutPauses(timeOfRequests(trace)));
const prelude = `import { once } from 'node:events'; import { statSync, promises } from 'node:fs'; import { createServer, get } from 'node:http'; import { isMainThread, parentPort, Worker } from 'node:worker_threads'; const hold = (ms) => { for (const end = performance.now() + ms; performance.now() < end; ); };`;

/** The first line of `source` is line 1. */
async function traceOf(source: string, thresholds = noStalls) {
  const trace = await traceOfRun({ files: { 'app.mjs': prelude + source }, args: ['--level=full', 'app.mjs'], thresholds });
  return { trace, file: `${storedCwd}/app.mjs` };
}

const timeOfMark = ({ events, strings }: Trace, name: string) => events.timeNs.at([...events.name].indexOf(strings.indexOf(name)));
const stepsAt = (trace: Trace, name: string) =>
  [...criticalPath(trace)].filter(({ startNs, endNs }) => startNs <= timeOfMark(trace, name) && timeOfMark(trace, name) < endNs);

it('code that keeps a result waiting is on the critical path, and code beside a wait is not', async () => {
  const { trace, file } = await traceOf(`
async function render(page) { await null; hold(1); if (page === 20) performance.mark('rendering'); hold(1); }
async function read() { await promises.stat('.'); }
await Promise.all([read(), ...Array.from({ length: 40 }, (_, page) => render(page))]);
let [steps, wake] = [0];
function poll() { hold(1); if (++steps === 5) performance.mark('polling'); if (steps < 10) setImmediate(poll); else Object.assign(timer, { _idleTimeout: 200 }).refresh(); }
const timer = setTimeout(() => wake(), 3_600_000); // It can't become due while the polling lasts.
poll();
await new Promise((resolve) => { wake = resolve; });`);
  expect(stepsAt(trace, 'rendering')).toMatchObject([{ what: 'ran', name: 'render', isAhead: true }]);
  expect(stepsAt(trace, 'polling')).toMatchObject([{ what: 'waited' }]);
  const [wait] = waitsAtLine(trace, { file, line: 3 });
  const renderingNs = timeOfMark(trace, 'rendering') - trace.waits.startNs.at(wait);
  const unheldNs = trace.waits.endNs.at(wait) - trace.waits.startNs.at(wait) - renderingNs;
  expect(savingIfHalved(trace, [wait])).toBeLessThan(unheldNs / 2);
});

it('a request that waits behind another one in a worker names that one', async () => {
  const { trace } = await traceOf(`
if (isMainThread) {
  const [worker, jobs] = [new Worker(import.meta.filename), []];
  await once(worker, 'message');
  worker.on('message', () => jobs.shift()());
  const server = createServer(async ({ url }, response) => {
    await new Promise((resolve) => { jobs.push(resolve); worker.postMessage(url); });
    response.end();
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const load = async (id) => (await fetch('http://127.0.0.1:' + server.address().port + '/orders/' + id)).text();
  const first = load(27);
  await once(server, 'request');
  let left = 4;
  server.on('request', () => --left || process.stdout.write('', () => promises.writeFile(import.meta.filename + '.go', '')));
  await Promise.all([first, ...[1, 2, 3, 4].map(load)]);
  server.close();
  await worker.terminate();
} else {
  async function pack(url) {
    while (url.endsWith('27') && !statSync(import.meta.filename + '.go', { throwIfNoEntry: false }));
    if (url.endsWith('27')) { performance.mark('packing'); hold(300); }
    parentPort.postMessage(0);
  }
  parentPort.on('message', (url) => void pack(url)).postMessage(0);
}`);
  expect(routesIn(trace).routes[0].largest).toMatchObject({
    action: { cost: expect.stringMatching(/^waiting for .+, which was busy with pack$/) },
    culprit: { name: 'GET /orders/27' },
  });
  const atNs = timeOfMark(trace, 'packing');
  expect(describeDelay(trace, 1, atNs, atNs + 1e6)).toBe('was busy with pack, working for GET /orders/27');
  const opened = partsOfCall(trace, outgoingCallsOf(trace)[0][0], 0, trace.header.durationNs);
  expect(opened?.connectingNs).toBeGreaterThan(0);
});

it('a chain of "then" waits for the call that it returns', async () => {
  const { trace } = await traceOf(`
const checkPassword = () => new Promise((resolve) => setTimeout(resolve, 1000));
function logIn() {
  return Promise.resolve().then(() => {
    return checkPassword();
  }).then(() => 'known');
}
const server = createServer(async ({ url }, response) => response.end(url === '/in' ? await logIn() : ''));
await once(server.listen(0, '127.0.0.1'), 'listening');
for (const path of ['/in', ...'/'.repeat(8)]) await new Promise((resolve) => get({ host: '127.0.0.1', port: server.address().port, path }, (answer) => answer.resume().on('end', resolve)));
server.close();`);
  expect(collectFindings(trace).map(({ message }) => translateText(message))).toContainEqual(
    expect.stringMatching(/^GET \/in took .* of which logIn waited .* for checkPassword\(\) at app.mjs:5\.$/),
  );
});

it('a timer that is overdue has waited for the code that ran, also if the event loop has been idle in between', async () => {
  // Each new timer makes Node.js read the time. After the old ones, it schedules the overdue one a millisecond from then.
  // The loop idles in only some of the rounds.
  const { trace } = await traceOf(`
function compute(step, round) { hold(0.5); if (step === 4) performance.mark('holding' + round); hold(0.5); setTimeout(() => {}, 3_600_000).unref(); }
for (let round = 0; round < 8; round++) {
  await new Promise((resolve) => setTimeout(resolve, 50));
  await new Promise((resolve) => {
    setTimeout(() => setTimeout(resolve, 1), 1);
    for (let step = 0; step < 5; step++) setTimeout(compute, 1, step, round);
    hold(2);
  });
}`);
  expect(observationsOf(trace, 'timerOverdue')).not.toEqual([]);
  for (let round = 0; round < 8; round++) expect(stepsAt(trace, `holding${round}`), `round ${round}`).toMatchObject([{ what: 'ran' }]);
});

it('the end of a connection follows the code that has closed it, not a loop that ran in between', async () => {
  const { trace } = await traceOf(`
const server = (await import('node:net')).createServer().listen(0, '127.0.0.1');
await once(server, 'listening');
const client = (await import('node:net')).connect(server.address().port, '127.0.0.1');
await Promise.all([once(server, 'connection'), once(client, 'connect')]);
let [steps, isOver] = [0, false];
function poll() { hold(1); if (++steps === 2) performance.mark('polling'); if (steps === 3) Object.assign(timer, { _idleTimeout: 100 }).refresh(); if (!isOver) setImmediate(poll); }
const timer = setTimeout(() => { isOver = true; client.destroy(); server.close(); }, 3_600_000); // It can't be due at the mark.
poll();`);
  expect(stepsAt(trace, 'polling')).toMatchObject([{ what: 'waited' }]);
});

it('with node:http, the time until a socket has connected is not at the server', async () => {
  const { trace } = await traceOf(`
const server = createServer((_, response) => response.end());
await once(server.listen(0, '127.0.0.1'), 'listening');
// The timer starts when the request has been written, however long that takes.
const lookup = (_name, _options, done) => setImmediate(setTimeout, () => done(null, [{ address: '127.0.0.1', family: 4 }]), 200);
get({ host: 'localhost', port: server.address().port, lookup, agent: false }, (answer) => answer.resume().on('end', () => server.close()));`);
  expect(partsOfCall(trace, outgoingCallsOf(trace)[0][0], 0, trace.header.durationNs)?.connectingNs).toBeGreaterThan(190e6);
});

it.each([
  ['an interval', 'const timer = setInterval(() => poll() && clearInterval(timer), 5);'],
  ['a timer that restarts', '(function next() { if (!poll()) setTimeout(next, 5); })();'],
  ['a loop that sleeps', 'while (!poll()) await new Promise((resolve) => setTimeout(resolve, 5));'],
])('%s beside a thread that computes and shares memory is not said to have decided', async (_, loop) => {
  const { trace } = await traceOf(`
if (isMainThread) {
  const [cells] = await once(new Worker(import.meta.filename), 'message');
  await (async function work() { for (const seen = Atomics.load(cells, 1); Atomics.load(cells, 1) < seen + 20; ); })();
  Atomics.wait(cells, 0, 0);
} else {
  const cells = new Int32Array(new SharedArrayBuffer(8));
  const poll = () => { if (Atomics.add(cells, 1, 1) === 3) parentPort.postMessage(cells); return Atomics.notify(cells, 0) > 0; };
  ${loop}
}`);
  expect(
    actionsOnPath(trace)
      .map(({ cost }) => cost)
      .join(),
  ).toMatch(/running work or waiting for a repeating timer/);
  expect(createCheckReport(trace, null).criticalPath).toContainEqual(expect.objectContaining({ kind: 'timerOrCode', detail: 'work' }));
});

it('a worker stays on the critical path if its port closes before it has ended', async () => {
  const { trace } = await traceOf(`
if (isMainThread) {
  const worker = new Worker(import.meta.filename);
  await once(worker, 'message');
  setImmediate(() => worker.postMessage(0));
} else parentPort.on('message', async function job() { hold(300); performance.mark('working'); hold(1); parentPort.close(); }).postMessage(0);`);
  // Which of the two comes first is a race.
  const [main, worker] = trace.threads;
  expect(stepsAt({ ...trace, threads: [main, { ...worker, endNs: main.endNs }] }, 'working')).toMatchObject([{ what: 'ran', name: 'job' }]);
});

it('a function does not get the time of its neighbor in a stall', async () => {
  const { trace } = await traceOf(
    `
function parse() { for (const start = process.cpuUsage(); process.cpuUsage(start).user + process.cpuUsage(start).system < 400_000; ); }
function render() { for (const start = process.cpuUsage(); process.cpuUsage(start).user + process.cpuUsage(start).system < 400_000; ); }
setTimeout(function handle() { parse(); render(); }, 50);`,
    {},
  );
  const { findings, criticalPath: path } = createCheckReport(trace, null);
  expect(findings.map(({ message }) => message)).toContainEqual(
    expect.stringMatching(/^(parse|render), together with other code, blocked/),
  );
  expect(path.filter(({ name }) => name === 'parse' || name === 'render')).toEqual([]);
});

it('a prediction counts an await and its timer once, and needs a process that has exited', async () => {
  const { trace, file } = await traceOf('for (let round = 0; round < 3; round++) await new Promise((resolve) => setTimeout(resolve, 20));');
  expect(predictLine(trace, { file, line: 1 })?.waits).toBe(3);
  expect([canPredict(trace), canPredict({ ...trace, threads: [{ ...trace.threads[0], exitCode: null }] })]).toEqual([true, false]);
});

it('the waits of two threads at one line are one part of the time', async () => {
  const { trace } = await traceOf(`
setTimeout(() => { if (isMainThread) globalThis.worker = new Worker(import.meta.filename); }, 400);`);
  const timers = createCheckReport(trace, null).time.parts.filter(({ kind }) => kind === 'timer');
  expect(timers.map(({ label }) => label)).toEqual(['app.mjs waited for a timer']);
});

it('the record of a slow turn does not make top-level code run until the next callback', async () => {
  const { trace } = await traceOf(`hold(2); setTimeout(() => performance.mark('due'), 400); performance.mark('last line');`);
  const halfwayNs = (timeOfMark(trace, 'last line') + timeOfMark(trace, 'due')) / 2;
  // The first slice is that of the top-level code.
  expect(trace.slices.endNs.at(0)).toBeLessThan(halfwayNs);
});

it('the caller of Atomics.wait holds its thread, and is named as the cause of the timer that it has delayed', async () => {
  const { trace } = await traceOf(`
import { setTimeout as sleep } from 'node:timers/promises';
async function victim() { await sleep(60); }
async function lock() { await sleep(1); Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 900); }
await Promise.all([victim(), lock()]);`);
  const { waits, tasks, strings } = trace;
  const lastWaitOf = (name: string) => tasks.lastWait[[...tasks.name].indexOf(strings.indexOf(name))];
  expect(readyFrom(trace, lastWaitOf('lock'))).toBe(waits.endNs.at(lastWaitOf('lock')));
  expect(plainText(waitSentence(new TraceIndex(trace), lastWaitOf('victim')))).toMatch(
    /mostly for its thread, which was busy with lock \(/,
  );
  expect(createCheckReport(trace, null).criticalPath).toContainEqual(expect.objectContaining({ kind: 'blocked', detail: 'lock' }));
});

it('a timer is waited for until it is due, although its thread was busy for most of that time', async () => {
  const { trace } = await traceOf(`
const dueMs = performance.now() + 400;
setTimeout(() => hold(dueMs + 3 - performance.now()), 1);
setTimeout(() => performance.mark('due'), 400);
`);
  const halfNs = timeOfMark(trace, 'due') - 200e6;
  expect([...criticalPath(trace)].find(({ endNs }) => endNs > halfNs)).toMatchObject({ what: 'waited' });
});
