// A loop that goes on until another call changes its condition is not what the run has waited for.

import { expect, it } from 'vitest';
import { criticalPath } from '../../../src/analysis/path/criticalPath.ts';
import { predictLine } from '../../../src/analysis/path/predictions.ts';
import { createCheckReport } from '../../../src/cli/check/checkReport.ts';
import type { Trace } from '../../../src/model/trace/trace.ts';
import { isRightPrediction } from '../../support/halving/judge.ts';
import { programFiles, storedCwd, traceOfRun } from '../../support/storedRuns.ts';

const files = programFiles('loops', 'app.mjs', 'flag.mjs');
const lineOfWork = files['app.mjs']!.split('\n').indexOf('  await sleep(200);') + 1;
const kinds = ['variable', 'breaking', 'computing', 'signal', 'field', 'imported', 'set', 'iterating', 'interval', 'restarting'];

const traceOfKinds = (): Promise<Trace> => traceOfRun({ files, args: ['--level=full', 'app.mjs'] });
const traceOf = (...lines: readonly string[]): Promise<Trace> =>
  traceOfRun({
    files: { 'app.mjs': ["import { setTimeout as sleep } from 'node:timers/promises';", ...lines].join('\n') },
    args: ['--level=full', 'app.mjs'],
  });
const savedMs = (trace: Trace, line: number): number => predictLine(trace, { file: `${storedCwd}/app.mjs`, line })!.savedNs / 1e6;
const mainLine = (trace: Trace): number | undefined => createCheckReport(trace, null).time?.main?.place?.line;

it.each(kinds)('the path leads to the work beside the loop "%s"', async (kind) => {
  const trace = await traceOfKinds();
  const markNs = (name: string): number => trace.events.timeNs.at([...trace.events.name].indexOf(trace.strings.indexOf(name)));
  const [fromNs, toNs] = [markNs(kind), markNs(kinds[kinds.indexOf(kind) + 1] ?? 'end')];
  const steps = [...criticalPath(trace)].filter(({ startNs, endNs }) => startNs >= fromNs && endNs <= toNs);
  const [longest] = steps.sort((a, b) => b.endNs - b.startNs - (a.endNs - a.startNs));
  expect(longest).toMatchObject({ what: 'waited', location: { line: lineOfWork } });
});

it('a prediction for that work leaves out the rounds of all those loops', async () => {
  expect(isRightPrediction(100 * kinds.length, savedMs(await traceOfKinds(), lineOfWork))).toBe(true);
});

it('of a loop that nothing awaits, only the time after the change is on the path, and a prediction halves only that', async () => {
  const trace = await traceOf(
    'let isDone = false;',
    'void (async () => { while (!isDone) await sleep(200); })();',
    'await sleep(700);',
    'isDone = true;',
  );
  const waits = [...criticalPath(trace)].filter(({ what, startNs, endNs }) => what === 'waited' && endNs - startNs > 20e6);
  expect(waits.map(({ location }) => location?.line)).toEqual([4, 3]);
  expect(savedMs(trace, 3)).toBeCloseTo((waits[1]!.endNs - waits[1]!.startNs) / 2e6, -1);
  expect(savedMs(trace, 4) / 350).toBeCloseTo(1, 1);
});

const consumer = (makeMs: number, useMs: number): Promise<Trace> =>
  traceOf(
    'const queue = { jobs: [], isClosed: false };',
    `async function make() { for (let job = 1; job <= 5; job++) { await sleep(${makeMs}); queue.jobs.push(job); } queue.isClosed = true; }`,
    `async function use() { await sleep(${useMs}); }`,
    'void make();',
    'for (;;) { const job = queue.jobs.shift(); if (job) { await use(); continue; } if (queue.isClosed) break; await sleep(5); }',
  );

it('the path stays in the loop of a consumer that has a backlog', async () => {
  expect(mainLine(await consumer(40, 120))).toBe(4);
});

it('the path leads from a consumer that polls to its producer', async () => {
  const trace = await consumer(120, 20);
  expect(mainLine(trace)).toBe(3);
  expect(savedMs(trace, 3) / 300).toBeCloseTo(1, 1);
});

it('the report says so if a call hides what has ended a loop', async () => {
  const trace = await traceOf(
    'let isDone = false;',
    'const isReady = () => isDone;',
    'setTimeout(() => { isDone = true; }, 1500);',
    'while (!isReady()) await sleep(50);',
  );
  const { outcome, criticalPath: steps } = createCheckReport(trace, null);
  expect(outcome).toContain('it is unknown what ended the loop at app.mjs:5');
  expect(steps.findLast(({ what }) => what === 'waited')).toMatchObject({ unknownLoop: { line: 5 } });
});

it('a loop that counts or watches the clock has ended by itself', async () => {
  const trace = await traceOf(
    'let isStopped = false;',
    "process.on('SIGHUP', () => { isStopped = true; });",
    'for (let round = 0; round < 5 && !isStopped; round++) await sleep(250);',
    'for (const end = Date.now() + 200; Date.now() < end; ) await sleep(50);',
  );
  expect([...criticalPath(trace)].filter(({ unknownLoop }) => unknownLoop)).toEqual([]);
  expect(mainLine(trace)).toBe(4);
});
