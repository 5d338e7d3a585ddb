// Totals that are computed without a trace, compared with the totals of the trace.

import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { totalsOfTrace } from '../../../src/analysis/summary/totalsOfTrace.ts';
import type { RunTotals } from '../../../src/model/trace/runTotals.ts';
import { codeOf, counterKinds, spanKinds } from '../../../src/model/vocabulary.ts';
import type { RecordWriter } from '../../../src/model/wire/recordWriter.ts';
import { TraceTexts } from '../../../src/replay/assemble/traceTexts.ts';
import { replay, type SegmentInput } from '../../../src/replay/replay.ts';
import { RowBudget } from '../../../src/replay/rows/rowBudget.ts';
import { totalsOf } from '../../../src/replay/totals/runTotals.ts';
import type { RowLimit } from '../../../src/replay/totals/settledRows.ts';
import { replayTotals } from '../../../src/replay/totals/threadTotals.ts';
import { samplerSegment } from '../../support/counters.ts';
import { programFrames, randomProgram } from '../../support/randomProgram.ts';
import { type RandomRecord, randomRecords, withoutStops, writeRandomRecords } from '../../support/randomRecords.ts';
import { framesOf } from '../../support/randomRuns.ts';
import { recordedBytes, segmentOf, site, testManifest } from '../../support/recordStream.ts';
import { byEffort } from '../../support/thorough.ts';

/** The totals of a run with stops come from its trace. */
const unstoppedRecords = randomRecords.map(withoutStops);
const stall = codeOf(spanKinds, 'stall');

/** Sorts rows without a defined order, and replaces string indexes by their strings, because these depend on the other strings. */
function comparable({ messages, pending, stalls, groups, strings, sources: _, counters, ...totals }: RunTotals): object {
  const rows = Array.from(messages.transport, (transport, row) => [transport, messages.bytes[row], messages.reason[row]].join());
  const named = <Row extends { readonly name: number }>(row: Row): object => ({ ...row, name: strings[row.name] });
  return {
    ...totals,
    messages: rows.sort(),
    pending: pending.map(named),
    stalls: stalls.map(named),
    groups: groups.map(named),
    counters: { ...counters, fromNs: counters.fromNs.toArray() },
  };
}

function expectSame(
  segments: readonly SegmentInput[],
  level: 'full' | 'watch',
  { live = false, limitFor = undefined as RowLimit | undefined } = {},
): void {
  const manifest = { ...testManifest, level };
  const trace = replay(manifest, segments, { live });
  expect(comparable(totalsOf(manifest, segments, { live, ...(limitFor && { limitFor }) }))).toEqual(comparable(totalsOfTrace(trace)));
}

/** Writes random records and a stall during the last `ago` nanoseconds. */
function writeStalled(records: RecordWriter, random: readonly RandomRecord[], ago: number): void {
  writeRandomRecords(records, random);
  const time = random.reduce((sum, { passed }) => sum + passed, 0);
  const startedAgo = Math.min(ago, time);
  records.span(time, stall, startedAgo, startedAgo >> 1, '');
  records.end(time + 1, 0, 0);
}

describe('totalsOf', () => {
  it.each(['full', 'watch'] as const)('property: equals the totals of the trace for any records of the %s level', async (level) => {
    await fc.assert(
      fc.property(unstoppedRecords, fc.boolean(), (random, live) => {
        expectSame([segmentOf({}, (records) => writeRandomRecords(records, random))], level, { live });
      }),
    );
  });

  it.each(['full', 'watch'] as const)(
    'property: is the same if settled tasks are removed after each frame of the %s level',
    async (level) => {
      const removing = { limitFor: () => 0 };
      await fc.assert(
        fc.property(randomProgram, fc.integer({ min: 1, max: 40 }), (steps, stepsPerFrame) => {
          expectSame([{ frames: programFrames(steps, stepsPerFrame), cutBytes: 0 }], level, removing);
        }),
        { numRuns: byEffort(25, 50) },
      );
      await fc.assert(
        fc.property(unstoppedRecords, fc.integer({ min: 1, max: 9 }), (random, recordsPerFrame) => {
          expectSame([{ frames: framesOf({}, random, [recordsPerFrame]), cutBytes: 0 }], level, removing);
        }),
        { numRuns: byEffort(25, 50) },
      );
    },
  );

  it('property: equals the totals of the trace when several threads stalled', async () => {
    await fc.assert(
      fc.property(fc.array(fc.tuple(unstoppedRecords, fc.nat(2000)), { minLength: 1, maxLength: 3 }), (threads) => {
        const segments = threads.map(([random, ago], threadId) =>
          segmentOf({ threadId, name: `thread ${threadId}` }, (records) => writeStalled(records, random, ago)),
        );
        expectSame(segments, 'full');
      }),
      { numRuns: byEffort(25, 50) },
    );
  });

  it('equals the totals of the trace for counters that are derived from callbacks', () => {
    const ms = 1e6;
    const segment = segmentOf({ osThread: 1 }, (records) => {
      records.string('Immediate');
      records.string('FSREQCALLBACK');
      records.asyncInit(1 * ms, 2, 1, 1);
      for (let id = 3; id < 10; id++) records.asyncInit(1 * ms, id, 2, 1);
      for (const [time, id] of [
        [30, 2],
        [40, 3],
        [50, 4],
        [60, 3],
      ] as const) {
        records.asyncBefore(time * ms, id);
        records.asyncAfter((time + 1) * ms, id);
      }
      records.end(80 * ms, 0, 0);
    });
    const values = Array.from({ length: 80 }, (_, at) => at);
    const sampler = samplerSegment([{ kind: 'running', pid: 1, osThread: 0, values }]);
    const { counters } = totalsOf(testManifest, [segment, sampler]);
    const kinds = counters.series.map(({ kind }) => counterKinds[kind]);
    expect(kinds).toEqual(expect.arrayContaining(['eventLoopDelay', 'poolBusy', 'poolQueued']));
    expectSame([segment, sampler], 'full');
  });

  it('equals the totals of the trace for an excerpt, whose running time starts with its range', () => {
    const segment = segmentOf({}, (records) => {
      records.turnEnd(0);
      records.string('Immediate');
      records.asyncInit(0, 2, 1, 1);
      records.asyncBefore(100, 2);
      records.asyncAfter(500, 2);
      records.end(600, 0, 0);
    });
    const manifest = { ...testManifest, excerpt: { fromNs: 400, toNs: 600, runNs: 600 } };
    const both = [totalsOf(manifest, [segment]), totalsOfTrace(replay(manifest, [segment]))];
    expect(both.map(({ runningNs }) => runningNs[0])).toEqual([100, 100]);
  });

  it('property: equals the totals of the trace for a truncated stream', async () => {
    await fc.assert(
      fc.property(unstoppedRecords, fc.nat(), (random, place) => {
        const bytes = recordedBytes({}, (records) => writeRandomRecords(records, random));
        expectSame([{ frames: [{ payload: bytes.subarray(0, place % bytes.length) }], cutBytes: 0 }], 'full');
      }),
    );
  });

  it('needs no rows for timers whose end Node.js does not report, such as those of an HTTP server', () => {
    const ends = [0];
    const bytes = recordedBytes({}, (records) => {
      records.string('Timeout');
      for (let id = 2; id < 20_000; id++) {
        records.asyncInit(id, id, 1, 0);
        if (id % 100 === 0) ends.push(records.output.payload.length);
      }
      records.asyncBefore(20_000, 500);
      records.asyncAfter(20_001, 500);
    });
    const frames = ends.map((start, frame) => ({ payload: bytes.subarray(start, ends[frame + 1]) }));
    const { tasks } = replayTotals(
      { frames, cutBytes: 0 },
      { manifest: testManifest, texts: new TraceTexts(), budget: new RowBudget(), limitFor: () => 1000 },
    );
    expect(tasks.length).toBeLessThan(2000);
    expectSame([{ frames, cutBytes: 0 }], 'full', { limitFor: () => 1000 });
  });

  it('equals the totals of the trace at call depths above 255', () => {
    const segment = segmentOf({}, (records) => {
      records.sourceFile('/app/app.ts', [site('async function', 'f', 1), site('async function', 'g', 2)]);
      for (let call = 0; call < 300; call++) records.enter(10 + call, call < 256 ? 1 : 2);
      for (let call = 299; call >= 0; call--) records.exit(1000 - call, call + 2);
      records.end(2000, 0, 0);
    });
    expectSame([segment], 'full');
  });
});
