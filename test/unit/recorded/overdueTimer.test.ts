// The summary of a whole trace and that of its totals agree on a timer that a stall has delayed.

import { expect, it } from 'vitest';
import { summarize } from '../../../src/analysis/summary/summary.ts';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { readRecordedRun } from '../../../src/host/traces/readRecordedRun.ts';
import { counterKinds } from '../../../src/model/vocabulary.ts';
import { totalsOf } from '../../../src/replay/totals/runTotals.ts';
import { runCliHere } from '../../e2e/support/runCliHere.ts';
import { storedRun } from '../../support/storedRuns.ts';
import { readerProblems } from '../../support/timeLaws.ts';

it('every reader counts the time by which a timer was overdue', async () => {
  const source = `async function victim() { await new Promise((resolve) => setTimeout(resolve, 10)); }
setImmediate(() => { victim(); for (const end = Date.now() + 320; Date.now() < end; ); });`;
  const trace = await storedRun({ files: { 'app.cjs': source }, args: ['--level', 'full', 'app.cjs'] });
  const info = JSON.parse((await runCliHere(process.cwd(), 'info', '--json', trace)).stdout);
  const { manifest, threads } = readRecordedRun(trace);
  const summed = totalsOf(manifest, threads);
  for (const { functions } of [info, summarize(summed)])
    expect(functions.find(({ name }) => name === 'victim').readyNs).toBeGreaterThan(300e6);
  const delay = summed.counters.series.find(({ kind }) => counterKinds[kind] === 'eventLoopDelay');
  expect(Math.max(...summed.counters.value.subarray(delay.firstSample, delay.endSample))).toBeGreaterThan(300e6);
  expect(info.threads[0].statesNs.running).toBeGreaterThan(0);
  expect(readerProblems(loadTrace(trace).trace)).toEqual([]);
});
