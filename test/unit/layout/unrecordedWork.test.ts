// The busy time of a thread at level `watch`, where most calls have no slice.

import { describe, expect, it } from 'vitest';
import { summarize } from '../../../src/analysis/summary/summary.ts';
import { defaultRowOptions, layoutRows } from '../../../src/layout/rows.ts';
import { layoutTile } from '../../../src/layout/tile.ts';
import { TraceIndex } from '../../../src/layout/traceIndex.ts';
import { counterScale } from '../../../src/model/trace/counters.ts';
import { codeOf, counterKinds, spanKinds } from '../../../src/model/vocabulary.ts';
import type { RecordWriter } from '../../../src/model/wire/recordWriter.ts';
import { replay, type SegmentInput } from '../../../src/replay/replay.ts';
import { totalsOf } from '../../../src/replay/totals/runTotals.ts';
import { describeLane } from '../../../src/viewmodel/detail/describeLane.ts';
import { minimapOf } from '../../../src/viewmodel/minimap.ts';
import { segmentOf, site, testManifest } from '../../support/recordStream.ts';

const ms = 1e6;
const manifest = { ...testManifest, level: 'watch', ended: { atNs: 2000 * ms, code: 0, signal: null } } as const;

/** The event loop is idle for a second, and then has this utilization for another, in which `write` adds its records. */
function segmentWith(utilization: number, write: (records: RecordWriter) => void): SegmentInput {
  return segmentOf({}, (records) => {
    records.sourceFile('/app/app.ts', [site('async function', 'f', 1)]);
    records.series(0, codeOf(counterKinds, 'eventLoop'), 0, 0, '');
    records.watchStart(0);
    records.turnEnd(0);
    records.sample(1000 * ms, 1, 0);
    write(records);
    records.sample(2000 * ms, 1, utilization / counterScale.part);
  });
}

function call(records: RecordWriter): void {
  records.promise(0);
  records.enter(1500 * ms, 1);
  records.exit(1700 * ms, records.tasks);
}

function sleep(records: RecordWriter): void {
  records.shared(4, '');
  records.sleep(1000 * ms, 1, 0);
  records.awake(1900 * ms, 0);
  records.turnEnd(1900 * ms);
}

function gap(records: RecordWriter): void {
  records.checkpoint(1600 * ms, { ...records.state, records: 100, lost: 0, strings: 0, sites: 1, shared: 0, series: 1 });
}

it.each([
  ['a call, which counts once', 1, call, 1000],
  ['a call that is longer than the utilization allows', 0.1, call, 200],
  ['Atomics.wait, which does not count', 1, sleep, 100],
  ['a gap, which does not count', 1, gap, 400],
])('the summary has the running time of a second with %s', (_what, utilization, write, runningMs) => {
  expect(summarize(totalsOf(manifest, [segmentWith(utilization, write)])).threads[0].runningNs).toBe(runningMs * ms);
});

it('a stall in a callback without records is busy time at its own place', () => {
  const stall = (records: RecordWriter): void => records.span(1900 * ms, codeOf(spanKinds, 'stall'), 400 * ms, 400 * ms, '');
  const { unrecordedWork } = replay(manifest, [segmentWith(0.46, stall)]).threads[0];
  expect(unrecordedWork.map(({ fromNs, toNs, share }) => `${fromNs / ms}–${toNs / ms}: ${share.toFixed(1)}`)).toEqual([
    '1000–1500: 0.1',
    '1500–1900: 1.0',
    '1900–2000: 0.1',
  ]);
});

it('the busy time at level watch counts if a closer look starts before the first sample', () => {
  const segment = segmentOf({}, (records) => {
    records.series(0, codeOf(counterKinds, 'eventLoop'), 0, 0, '');
    records.watchStart(0);
    records.turnEnd(0);
    records.lookStart(1000 * ms, 0);
    records.sample(1000 * ms, 1, 0.5 / counterScale.part);
  });
  expect(summarize(totalsOf(manifest, [segment])).threads[0].runningNs).toBe(500 * ms);
});

it('the first utilization after a gap holds only from the end of the gap', () => {
  const { counters } = replay(manifest, [segmentWith(1, gap)]);
  expect(counters.fromNs.at(counters.value.indexOf(1))).toBe(1600 * ms);
});

describe('a thread that was busy for 600 ms, and has a slice for 200 ms of it', () => {
  const index = new TraceIndex(replay(manifest, [segmentWith(0.6, call)]));
  const layout = layoutRows(index, defaultRowOptions);

  it('has the whole time in its label and in the minimap', () => {
    expect(layout.rows.find(({ kind }) => kind === 'thread')?.facts).toBe('≥ 30%');
    expect([...minimapOf(index, 2).series[0].values]).toEqual([0, expect.closeTo(0.6)]);
  });

  it('fills half of the rest of that second on its strip', () => {
    const [{ unrecorded }] = layoutTile(index, layout, { fromNs: 0, toNs: 2000 * ms, firstRow: 0, endRow: 3, nsPerPixel: ms }).threads;
    const filledNs = unrecorded.share.reduce((sum, share, at) => sum + share * (unrecorded.to[at] - unrecorded.from[at]), 0);
    expect([unrecorded.from[0] / 1e9, filledNs / 1e9]).toEqual([expect.closeTo(1), expect.closeTo(0.5)]);
  });

  it('has a lower bound of its running time in its details', () => {
    expect(describeLane(index, index.trace.threads[0].lane).facts).toContainEqual({
      name: 'running',
      value: [{ text: '≥ 600 ms · 30%' }],
    });
  });
});
