// The summary of a run and the running times that it contains.

import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { type Summary, summarize } from '../../../src/analysis/summary/summary.ts';
import { selfTimes } from '../../../src/analysis/time/selfTime.ts';
import { codeOf, spanKinds } from '../../../src/model/vocabulary.ts';
import { totalsOf } from '../../../src/replay/totals/runTotals.ts';
import { randomRecords, writeRandomRecords } from '../../support/randomRecords.ts';
import { segmentOf, testManifest } from '../../support/recordStream.ts';
import { segmentsFromText, traceFromText } from '../../support/traceFromText.ts';

describe('selfTimes', () => {
  it('excludes the time of nested calls', () => {
    const trace = traceFromText(`
A:         enter(f)  enter(g)  exit(g)    exit(f)             exit
`);
    const own = selfTimes(trace);
    const byName = Object.fromEntries(Array.from(own, (ns, task) => [trace.strings[trace.tasks.name[task]], ns]));
    expect(byName).toEqual({ 'top-level code': 20_500, f: 21_000, g: 10_000 });
  });
});

function summaryOf(drawing: string): Summary {
  return summarize(totalsOf(testManifest, segmentsFromText(drawing)));
}

describe('summarize', () => {
  it('reports the calls, running time, waiting time and ready time of each function', () => {
    const summary = summaryOf(`
A: enter(f) enter(g) await(g) await(f,g)  resume(g) exit(g)  resume(f) exit(f) exit
`);
    const { functions, counts, neverSettled } = summary;
    expect(
      functions.map(({ name, tasks, runningNs, waitingNs, readyNs, pending }) => ({ name, tasks, runningNs, waitingNs, readyNs, pending })),
    ).toEqual([
      { name: 'f', tasks: 1, runningNs: 28_000, waitingNs: 31_000, readyNs: 9000, pending: 0 },
      { name: 'g', tasks: 1, runningNs: 19_000, waitingNs: 21_000, readyNs: 21_000, pending: 0 },
      { name: 'top-level code', tasks: 1, runningNs: 12_500, waitingNs: 0, readyNs: 0, pending: 0 },
    ]);
    expect(counts).toMatchObject({ machines: 1, processes: 1, threads: 1, tasks: 3, messages: 0 });
    expect(neverSettled).toEqual([]);
  });

  it('lists functions that never settled, with the line where they wait', () => {
    const summary = summaryOf(`
A: enter(f) enter(g) await(g) await(f,g)  exit
`);
    const [f] = summary.neverSettled.filter(({ name }) => name === 'f');
    expect(f).toEqual({
      name: 'f',
      tasks: 1,
      source: { file: '/app/app.ts', line: 1, column: 1 },
      awaiting: [{ reason: 'await', source: { file: '/app/app.ts', line: 2, column: 1 }, tasks: 1 }],
    });
  });

  it('counts messages by transport, and unmatched messages by reason', () => {
    const summary = summaryOf(`
A: send(m)  send(lost)
B:               recv(m)
`);
    expect(summary.transports).toEqual([
      { transport: 'messagePort', messages: 2, bytes: null, unmatched: [{ reason: expect.any(String), messages: 1 }] },
    ]);
  });

  it('lists stalls from longest to shortest', () => {
    const stall = codeOf(spanKinds, 'stall');
    const totals = totalsOf(testManifest, [
      segmentOf({}, (records) => {
        records.span(100_000, stall, 60_000, 50_000, '');
        records.span(500_000, stall, 90_000, 80_000, '');
      }),
    ]);
    expect(summarize(totals).stalls).toEqual([
      { startNs: 410_000, durationNs: 80_000, thread: 'app.ts', task: 'top-level code' },
      { startNs: 40_000, durationNs: 50_000, thread: 'app.ts', task: 'top-level code' },
    ]);
  });

  it('property: the running times of functions and of threads have the same sum', async () => {
    await fc.assert(
      fc.property(randomRecords, (random) => {
        const { functions, threads } = summarize(totalsOf(testManifest, [segmentOf({}, (records) => writeRandomRecords(records, random))]));
        const byFunction = functions.reduce((sum, { runningNs }) => sum + runningNs, 0);
        expect(byFunction).toBeCloseTo(
          threads.reduce((sum, { runningNs }) => sum + runningNs, 0),
          3,
        );
      }),
    );
  });
});
