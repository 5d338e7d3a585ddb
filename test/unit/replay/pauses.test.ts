// The time in which a debugger holds a thread.

import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { criticalPath } from '../../../src/analysis/path/criticalPath.ts';
import { selfTimes, waitLength } from '../../../src/analysis/time/selfTime.ts';
import { traceTime } from '../../../src/model/trace/standstills.ts';
import { Times } from '../../../src/model/trace/times.ts';
import type { Trace } from '../../../src/model/trace/trace.ts';
import { unknownAwaited } from '../../../src/model/wire/records.ts';
import type { RecordWriter } from '../../../src/model/wire/recordWriter.ts';
import { replay, type SegmentInput } from '../../../src/replay/replay.ts';
import { totalsOf } from '../../../src/replay/totals/runTotals.ts';
import { findTask } from '../../../src/viewmodel/debugTasks.ts';
import { LiveTrace } from '../../../src/viewmodel/live/liveTrace.ts';
import { siteTimings } from '../../../src/viewmodel/statistics/siteTimings.ts';
import { samplerSegment } from '../../support/counters.ts';
import { framesOf, headers, randomRun } from '../../support/randomRuns.ts';
import { segmentOf, site, testManifest } from '../../support/recordStream.ts';
import { sourceOfTrace } from '../../support/sourceOfTrace.ts';

const [first, second] = [2, 3];
const sites = [site('async function', 'f', 1), site('await', 'f', 2)];
const endedAt = (atNs: number, ...segments: SegmentInput[]): Trace =>
  replay({ ...testManifest, ended: { atNs, code: 0, signal: null } }, segments);
const pathLength = (trace: Trace): number => [...criticalPath(trace)].reduce((sum, { startNs, endNs }) => sum + endNs - startNs, 0);
const clockTimes = ({ header }: Trace): number[][] => (header.standstills ?? []).map((each) => [each.clockFromNs, each.clockToNs]);

/** One call waits from 20 to 1060, while the debugger holds another one from 40 to 1040. */
const main = segmentOf({}, (records) => {
  records.sourceFile('/app/app.ts', sites);
  records.enter(10, 1);
  records.suspend(20, first, 2, unknownAwaited);
  records.enter(30, 1);
  records.pauseStart(40);
  records.pauseEnd(1040);
  records.exit(1050, second);
  records.turnEnd(1050);
  records.resume(1060, first);
  records.exit(1070, first);
  records.end(1080, 0, 0);
});

/** A thread that is idle from 5 on, except for `write`. */
function worker(write: (records: RecordWriter) => void = () => undefined): SegmentInput {
  return segmentOf({ threadId: 1 }, (records) => {
    records.sourceFile('/app/worker.ts', sites);
    records.turnEnd(5);
    write(records);
    records.end(1045, 0, 0);
  });
}

function run(records: RecordWriter, task: number, fromNs: number, toNs: number): void {
  records.enter(fromNs, 1);
  records.exit(toNs, task);
  records.turnEnd(toNs);
}

const awaitOf = (trace: Trace) => siteTimings(trace).find(({ kind }) => kind === 'await')?.waiting?.medianNs;

describe('a stop of the whole program', () => {
  it('is not described as a wait without a length', async () => {
    const stopped = segmentOf({}, (records) => {
      records.sourceFile('/app/app.ts', sites);
      records.enter(10, 1);
      records.pauseStart(40);
    });
    const source = sourceOfTrace(replay(testManifest, [stopped]));
    const texts = JSON.stringify(await Promise.all((['task', 'wait'] as const).map((kind) => source.detail({ kind, index: 0 } as never))));
    expect(texts).toContain('aused in the debugger');
    expect(texts).not.toMatch(/"name":"waiting"|is waiting/);
  });

  it.each([
    ['alone', [main]],
    ['beside an idle thread', [main, worker()]],
  ])('%s is no part of the run, of a wait or of the critical path', (_, segments) => {
    const trace = endedAt(1080, ...segments);
    expect(trace.header.standstills).toEqual([{ atNs: 40, clockFromNs: 40, clockToNs: 1040 }]);
    expect([trace.header.durationNs, awaitOf(trace), pathLength(trace)]).toEqual([80, 40, 70]);
  });

  it('includes the functions that the debugger calls', () => {
    const segment = segmentOf({}, (records) => {
      records.sourceFile('/app/app.ts', sites);
      records.enter(10, 1);
      records.pauseStart(20);
      records.enter(500, 1);
      records.exit(505, second);
      records.pauseEnd(900);
      records.exit(930, first);
      records.end(950, 0, 0);
    });
    const trace = endedAt(950, segment);
    expect([...selfTimes(trace), pathLength(trace)]).toEqual([30, 40, 0, 70]);
  });

  it('does not lengthen a live trace while the launcher continues to sample', () => {
    const held = segmentOf({}, (records) => records.pauseStart(20));
    const samples = samplerSegment([{ kind: 'running', pid: 0, osThread: 0, values: [1, 2, 3] }]);
    const trace = replay(testManifest, [held, samples], { live: true });
    expect([trace.header.durationNs, ...clockTimes(trace)]).toEqual([20, [20, 3e6]]);
    expect(Math.max(...trace.counters.fromNs.toArray(), ...trace.counters.series.map(({ endNs }) => endNs))).toBe(20);
  });

  it('marks the totals that are computed without a trace', () => {
    expect([[main], [worker()]].map((segments) => totalsOf(testManifest, segments).includesPauses)).toEqual([true, undefined]);
  });
});

describe('a stop while another thread runs on', () => {
  const ticking = worker((records) => {
    run(records, first, 300, 310);
    run(records, second, 600, 610);
  });

  it('keeps the time until that thread last ran, with its idle time', () => {
    const trace = endedAt(1080, main, ticking);
    expect([trace.header.durationNs, ...clockTimes(trace)]).toEqual([650, [610, 1040]]);
  });

  it('is no part of the waits and the critical path of the stopped thread', () => {
    const trace = endedAt(1080, main, ticking);
    expect([awaitOf(trace), pathLength(trace)]).toEqual([40, 70]);
    expect(Math.max(...Array.from({ length: trace.waits.count }, (_, wait) => waitLength(trace, wait)))).toBe(40);
  });

  it('has no break if that thread never rests', () => {
    const busy = worker((records) => run(records, first, 30, 1042));
    expect(clockTimes(endedAt(1080, main, busy))).toEqual([]);
  });

  it('has a break on either side of a step of that thread', () => {
    const stepped = worker((records) => {
      records.enter(100, 1);
      records.pauseStart(110);
      records.pauseEnd(500);
      records.pauseStart(510);
      records.pauseEnd(1042);
      records.exit(1043, first);
    });
    expect(clockTimes(endedAt(1080, main, stepped))).toEqual([
      [110, 500],
      [510, 1040],
    ]);
  });
});

it('a later stop is found by the clock of the program, also after the end of its task', () => {
  const segment = segmentOf({}, (records) => {
    records.sourceFile('/app/app.ts', sites);
    records.turnEnd(5);
    records.enter(10_000, 1);
    records.pauseStart(20_000);
    records.pauseEnd(900_000);
    records.pauseStart(910_000);
    records.pauseEnd(2_000_000);
    records.exit(2_010_000, first);
    records.pauseStart(2_020_000);
  });
  const trace = replay(testManifest, [segment], { live: true });
  const found = [910_000, 2_020_000, 5e6 + 1].map((timeNs) => findTask(trace, { pid: 1, threadId: 0, taskId: 0, timeNs }));
  expect(found).toEqual([{ kind: 'task', index: 1 }, { kind: 'slice', index: trace.tasks.lastSlice[1] }, null]);
});

it('property: no time of a trace is later than its end by the same clock @variant', async () => {
  await fc.assert(
    fc.property(randomRun, ({ threads, sizes }) => {
      const segments = threads.map((random, thread) => ({ frames: framesOf(headers[thread], random, sizes), cutBytes: 0 }));
      const { header, tasks, slices, waits, events, spans } = replay(testManifest, segments);
      const columns = [tasks, slices, waits, events, spans].flatMap(Object.values).filter((each) => each instanceof Times);
      expect(columns.flatMap((column) => [...column.toArray()]).filter((timeNs) => timeNs > header.durationNs)).toEqual([]);
      for (const { atNs, clockToNs } of header.standstills ?? []) expect(traceTime(header.standstills!, clockToNs)).toBe(atNs);
    }),
  );
});

it('a view of a live trace moves what it has shown when the records of an earlier stop arrive late', async () => {
  const marked = worker((records) => records.mark(1044, 0, 'mark'));
  const live = new LiveTrace(testManifest, { nowMs: () => 0, later: () => undefined, pause: async () => undefined });
  const view = live.open();
  const markTimes = async (): Promise<number[]> => {
    await view.advance();
    const { rows } = await view.rows({ toggled: [], oneTaskPerRow: [], pinned: [], hideIdle: false, filter: '', hideUnmatched: false });
    const { marks, originNs } = await view.tile({ fromNs: 0, toNs: 2000, firstRow: 0, endRow: rows.length, nsPerPixel: 0.1 });
    return [...marks.at].map((at) => at + originNs);
  };
  live.push('worker', marked.frames);
  expect(await markTimes()).toContain(1044);
  live.push('main', main.frames);
  expect(await markTimes()).toContain(44);
});
