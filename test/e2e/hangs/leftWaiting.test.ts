// The law of waits: a call that is left waiting is told, however it is spelled, and a correct program gets no warning.

import { mkdirSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import * as fc from 'fast-check';
import { expect, it, vi } from 'vitest';
import { createCheckReport } from '../../../src/cli/check/checkReport.ts';
import { leftAfterRun, leftSection } from '../../../src/cli/check/leftText.ts';
import { styleFor } from '../../../src/cli/terminal/style.ts';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { reasonCode } from '../../../src/model/codes.ts';
import { createRandom } from '../../../src/model/schedule/random.ts';
import { byEffort, onlyThorough } from '../../support/thorough.ts';
import { generateWaitPrograms } from '../../support/waitPrograms.ts';
import { lazily } from '../support/inTurn.ts';
import { record } from '../support/record.ts';
import { patiently, startRunning } from '../support/runningProgram.ts';
import { makeFolder } from '../support/runs.ts';

const random = createRandom(String(fc.readConfigureGlobal().seed));
const generated = Array.from({ length: byEffort(40, 200) }, () => generateWaitPrograms(random))
  .flat()
  .map((program, number) => ({ ...program, title: `${number}-${program.title}` }));

async function check(files: Record<string, string>, takesHeapSnapshot = false) {
  const cwd = makeFolder();
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(cwd, name)), { recursive: true });
    writeFileSync(join(cwd, name), text);
  }
  const { stdout, trace } = await record(['--level', 'full', 'main.mjs'], { node: process.execPath, cwd, takesHeapSnapshot });
  return { stdout, report: createCheckReport(loadTrace(trace).trace, null) };
}

const run = lazily(async () => {
  const files = generated.flatMap(({ title, files }) => Object.entries(files).map(([name, text]) => [`${title}/${name}`, text]));
  const main = `const programs = new Map();
    for (const title of ${JSON.stringify(generated.map(({ title }) => title))}) programs.set(title, await import('./' + title + '/main.mjs'));
    await new Promise((wake) => setTimeout(wake));
    for (const [title, { isRight }] of programs) if (!isRight) console.log(title);`;
  const { stdout, report } = await check({ ...Object.fromEntries(files), 'main.mjs': main });
  return {
    wrong: stdout.trim().split('\n'),
    left: report.left,
    warnings: report.findings.filter(({ severity }) => severity !== 'information'),
  };
});
const titlesOf = (entries) => new Set(entries.map(({ place }) => basename(dirname(place.file))));

it('each generated program whose consumer did not finish has a warning or an unusual wait', async () => {
  const { wrong, left, warnings } = await run();
  const told = titlesOf([...warnings, ...left.filter(({ kind, isUnusual }) => kind === 'wait' && isUnusual)]);
  expect(wrong).toHaveLength(generated.length / 3);
  expect(wrong.filter((title) => !told.has(title))).toEqual([]);
});

it('no correct twin has a warning, and exactly those with an idle consumer have a wait left', async () => {
  const { wrong, left, warnings } = await run();
  const right = generated.map(({ title }) => title).filter((title) => !wrong.includes(title));
  const waiting = titlesOf(left.filter(({ kind }) => kind === 'wait'));
  expect(right.filter((title) => titlesOf(warnings).has(title))).toEqual([]);
  expect(right.filter((title) => waiting.has(title))).toEqual(right.filter((title) => title.endsWith('idle')));
});

it('check counts the idle consumers of a healthy run, with their line, and run leaves them out', async () => {
  const { report } = await check({
    'main.mjs': `const parked = [];
      async function serve() { for (;;) await new Promise((wake) => parked.push(wake)); }
      void serve(); void serve();
      for (const wake of parked.splice(0)) wake();`,
  });
  expect(report).toMatchObject({ left: [], idleWaits: [{ count: 2, place: { line: 2 } }] });
  expect(leftSection(report, styleFor(process.stdout)).join(' ')).toMatch(/2 calls were left waiting.*main.mjs:2/);
  expect(leftAfterRun(report, false, '', styleFor(process.stdout))).toEqual([]);
});

it('a wait names its Web Lock, the package that got its callback, and only its own holder', async () => {
  const files = {
    'node_modules/mute/index.js': 'exports.ask = () => {};',
    'main.mjs': `import mute from 'mute';
      const wrapped = () => new Promise((resolve) => {
        mute.ask((_error, answer) => resolve(answer));
      });
      async function asks() { await wrapped(); }
      async function parks(isFirst) { await new Promise((wake) => (isFirst ? first : second).push(wake)); }
      const first = [], second = [];
      globalThis.lists = () => [first, second];
      void asks(); void parks(true); void parks(false);
      await navigator.locks.request('one', async () => {
        const worker = new (await import('node:worker_threads')).Worker('./worker.mjs');
        await new Promise((wake) => worker.on('exit', wake));
      });`,
    'worker.mjs': "await navigator.locks.request('one', () => {});",
  };
  const { findings, left } = (await check(files, true)).report;
  const messageAt = (line) => left.find(({ place }) => place.line === line).message;
  expect(messageAt(5)).toContain('The wait is in the package mute.');
  expect(messageAt(6)).toContain('This describes the oldest of the 2 calls');
  expect(findings.find(({ rule }) => rule === 'exited-early').message).toContain('waiting for a Web Lock');
});

const errorsOf = ({ findings }) => findings.filter(({ severity }) => severity === 'error');

it('workers that no thread can wake are a deadlock, while they hang and after a stop', async () => {
  const { report, stop } = startRunning('sleepers.mjs');
  const expected = [{ rule: 'deadlock', message: expect.stringContaining('2 threads sleep'), place: { line: 9 } }];
  await vi.waitFor(() => expect(errorsOf(report())).toMatchObject(expected), patiently);
  expect(errorsOf(createCheckReport((await stop()).index.trace, null))).toMatchObject(expected);
});

const settled = expect.objectContaining({ message: expect.stringMatching(/^settled has waited/) });

it.each([
  ...['pool', 'earlyJobs', 'timer', ...onlyThorough('waitAsync', 'timeout', 'busy')].map((twin) => ['sleepers.mjs', twin]),
  ['mailbox.mjs', 'a reader that comes late'],
])('the sleeping workers of %s are no error with: %s', async (program, TWIN) => {
  const { report, stop } = startRunning(program, { TWIN });
  await vi.waitFor(() => expect(report().waiting).toContainEqual(settled), patiently);
  expect(errorsOf(report())).toEqual([]);
  expect(errorsOf(createCheckReport((await stop()).index.trace, null))).toEqual([]);
});

// A stop has that effect if the worker has woken up after the last record of the main thread.
it('an idle pool is no deadlock if it is unknown which notify has woken it', async () => {
  const { report, stop } = startRunning('sleepers.mjs', { TWIN: 'pool', IS_LATE: 'true' });
  await vi.waitFor(() => expect(report().waiting).toContainEqual(settled), patiently);
  const { trace } = (await stop()).index;
  const { waits, events } = trace;
  const sleeps = Array.from({ length: waits.count }, (_, wait) => wait).filter((wait) => waits.reason[wait] === reasonCode['Atomics.wait']);
  const wakes = sleeps.map((wait) => waits.wokenBy[wait]).filter((event) => event >= 0);
  expect(wakes).toHaveLength(1);
  events.cause[wakes[0]] = -1;
  expect(errorsOf(createCheckReport(trace, null))).toEqual([]);
});
