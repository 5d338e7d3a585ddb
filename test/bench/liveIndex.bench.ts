// Cost of updating the live index with 50 ms of new records and querying rows, minimap and a tile, compared with indexing the full trace.

import { defaultRowOptions, layoutRows } from '../../src/layout/rows.ts';
import { layoutTile } from '../../src/layout/tile.ts';
import { TraceIndex } from '../../src/layout/traceIndex.ts';
import { RecordWriter } from '../../src/model/wire/recordWriter.ts';
import { TraceBuilder } from '../../src/replay/traceBuilder.ts';
import { minimapOf } from '../../src/viewmodel/minimap.ts';
import { recordedBytes, site, testManifest } from '../support/recordStream.ts';
import { type BenchmarkResult, createResult } from './benchmarkResult.ts';

/** 50 ms at 100,000 events per second. */
const eventsPerUpdate = 5_000;
const updateNs = 50e6;
/** The events create, block, wake and settle. */
const eventsPerCall = 4;
const events = 1_000_000;
const updateCount = events / eventsPerUpdate;
/** Number of updates that are measured at each size. */
const measuredUpdates = 20;

export async function benchmark(): Promise<readonly BenchmarkResult[]> {
  const header = recordedBytes({}, () => undefined);
  const builder = new TraceBuilder(testManifest);
  const segment = builder.addSegment(header);
  segment.push(header);
  let index: TraceIndex | undefined;
  const early: number[] = [];
  const late: number[] = [];
  for (const [update, payload] of floodFrames().entries()) {
    segment.push(payload);
    const tookMs = cpuMs(() => {
      index = new TraceIndex(builder.snapshot('growing', testManifest, true), index);
      queryView(index);
    });
    if (update >= updateCount / 10 && update < updateCount / 10 + measuredUpdates) early.push(tookMs);
    if (update >= updateCount - measuredUpdates) late.push(tookMs);
  }
  const recorded = segment.replay.state.events.length;
  if (segment.damage !== null || recorded < events) throw new Error(`recorded ${recorded} events: ${segment.damage}`);
  const fullTraceTimes = Array.from({ length: 5 }, () => cpuMs(() => queryView(new TraceIndex(builder.snapshot('growing')))));
  const result = createResult('liveIndex: CPU per update at 1 M events', 'ms', late, { target: 10 });
  const fullTraceMs = createResult('', 'ms', fullTraceTimes).median;
  return [
    result,
    createResult('liveIndex: update at 1 M events ÷ at 100,000', '×', [result.median / createResult('', 'ms', early).median], {
      target: 1.5,
    }),
    createResult('liveIndex: full trace ÷ update at 1 M events', '×', [fullTraceMs / result.median], {
      lessIsBetter: false,
      note: `${fullTraceMs.toFixed(0)} ms`,
    }),
  ];
}

/** Makes the queries of a view after an update. The view shows the last second. */
function queryView(index: TraceIndex): void {
  const { durationNs } = index.trace.header;
  const layout = layoutRows(index, defaultRowOptions);
  minimapOf(index, 1_200);
  layoutTile(index, layout, { firstRow: 0, endRow: 40, fromNs: durationNs - 1e9, toNs: durationNs, nsPerPixel: 2 ** 19 });
}

function cpuMs(work: () => void): number {
  const start = process.cpuUsage();
  work();
  const { user, system } = process.cpuUsage(start);
  return (user + system) / 1000;
}

/** Records of an async function that is called in bursts and awaits once. Returns one frame per update. */
function floodFrames(): readonly Uint8Array[] {
  const records = new RecordWriter(1 << 24);
  records.sourceFile('/app/app.ts', [site('async function', 'work', 1), site('await', 'work', 2)]);
  const ends = [0];
  for (let update = 0; update < updateCount; update++) {
    for (let call = 0; call < eventsPerUpdate / eventsPerCall; call++) writeCall(records, update * updateNs + call * 9_000);
    ends.push(records.output.payload.length);
  }
  const all = records.output.payload;
  return ends.slice(1).map((end, update) => all.subarray(ends[update], end));
}

let task = 1;

function writeCall(records: RecordWriter, time: number): void {
  task++;
  records.promise(0);
  const promise = records.promises;
  records.enter(time, 1);
  records.suspend(time + 1_000, task, 2, 0);
  records.resume(time + 5_000, task);
  records.exit(time + 7_000, task);
  records.settle(time + 7_000, promise);
}
