// Incremental replay of a run, compared with replaying it in one step.

import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { TraceFormatError } from '../../../src/model/errors.ts';
import type { Frame } from '../../../src/model/stored/segment.ts';
import { replay } from '../../../src/replay/replay.ts';
import { RunReplay } from '../../../src/replay/runReplay.ts';
import { randomRecords, writeRandomRecords } from '../../support/randomRecords.ts';
import { recordedBytes, testManifest } from '../../support/recordStream.ts';
import { checkTrace } from '../../support/traceInvariants.ts';
import { traceToText } from '../../support/traceToText.ts';

/** One thread, with one frame for each list of records. */
function framesOf(lists: readonly Parameters<typeof writeRandomRecords>[1][]): Frame[] {
  const ends: number[] = [];
  const bytes = recordedBytes({}, (records) => {
    for (const list of lists) {
      writeRandomRecords(records, list);
      ends.push(records.output.payload.length);
    }
  });
  return ends.map((end, at) => ({ records: lists[at].length + 1, payload: bytes.slice(at === 0 ? 0 : ends[at - 1], end) }));
}

describe('RunReplay', () => {
  it('property: keeps the first part valid while it replays the rest @variant', async () => {
    await fc.assert(
      fc.property(fc.array(randomRecords, { minLength: 1, maxLength: 5 }), fc.double({ min: 0, max: 1, noNaN: true }), (lists, part) => {
        const segments = [{ frames: framesOf(lists), cutBytes: 3 }];
        const run = new RunReplay(testManifest, segments);
        run.replayTo(part);
        const first = run.firstPart();
        const before = traceToText(first);
        expect(traceToText(run.finish())).toBe(traceToText(replay(testManifest, segments)));
        expect(traceToText(first)).toBe(before);
        expect(checkTrace(first)).toEqual([]);
      }),
    );
  });

  it('keeps the samples of a counter in order if a debugger has held the program during one', () => {
    const requestThenPause = [30, 43, 18].map((kind) => ({ kind, passed: 0, a: 0, b: kind === 18 ? 4 : 0 }));
    const frames = framesOf([requestThenPause, [{ kind: 0, passed: 1, a: 0, b: 0 }]]);
    const trace = replay(testManifest, [{ frames, cutBytes: 3 }]);
    expect([trace.header.standstills?.length, trace.counters.series.length, checkTrace(trace)]).toEqual([1, 1, []]);
  });

  it('uses the time range of the whole trace for the first part, and reports lost records only at the end', () => {
    const frames = framesOf([[{ kind: 0, passed: 5, a: 0, b: 0 }], [{ kind: 0, passed: 5, a: 0, b: 0 }]]);
    const run = new RunReplay({ ...testManifest, ended: { atNs: 9_000, code: 0, signal: null } }, [{ frames, cutBytes: 0 }]);
    run.replayTo(0.5);
    expect(run.firstPart().header).toMatchObject({ durationNs: 9_000, lostAtMost: 0, gaps: [] });
    expect(run.finish().header.lostAtMost).toBe(1024);
  });

  it.each([0, 1])('reads up to frame %i, whose checksum is wrong', (damaged) => {
    const frames = framesOf([[{ kind: 0, passed: 5, a: 0, b: 0 }], [{ kind: 0, passed: 5, a: 0, b: 0 }]]);
    Object.defineProperty(frames[damaged], 'payload', {
      get() {
        throw new TraceFormatError('TRACE_DAMAGED', 'wrong checksum');
      },
    });
    const segments = [{ frames, cutBytes: 0 }];
    for (const { header, threads } of [new RunReplay(testManifest, segments).finish(), replay(testManifest, segments)]) {
      expect(threads).toHaveLength(damaged);
      expect(header.gaps.join()).toContain('wrong checksum');
    }
  });

  it('stops in the middle of a large frame', () => {
    const frames = framesOf([Array.from({ length: 1_000 }, () => ({ kind: 0, passed: 5, a: 0, b: 0 }))]);
    const run = new RunReplay(testManifest, [{ frames, cutBytes: 0 }]);
    run.replayTo(0.1);
    expect(run.firstPart().header.records).toBeLessThan(200);
    expect(run.finish().header.records).toBeGreaterThan(1_000);
  });

  it('measures progress in records, not in bytes', () => {
    const payload = recordedBytes({}, (records) => {
      records.string('x'.repeat(10_000));
      for (let call = 0; call < 500; call++) records.promise(0);
    });
    const run = new RunReplay(testManifest, [{ frames: [{ records: 502, payload }], cutBytes: 0 }]);
    run.replayTo(0.5);
    expect(run.firstPart().header.records).toBe(251);
  });
});
