// Indexing time and query times of the timeline source, with one million and ten million events.

import { clockOf, indexClocks } from '../../src/analysis/clocks/clocks.ts';
import type { RowOptions } from '../../src/layout/rows.ts';
import { defaultRowOptions } from '../../src/layout/rows.ts';
import type { Trace } from '../../src/model/trace/trace.ts';
import type { TimelineSource } from '../../src/protocol/timelineSource.ts';
import { sourceOfTrace } from '../support/sourceOfTrace.ts';
import { syntheticTrace } from '../support/syntheticTrace.ts';
import { type BenchmarkResult, createResult, percentile } from './benchmarkResult.ts';

interface Size {
  readonly name: string;
  readonly events: number;
  readonly indexedMs: number;
  readonly tileMs: number;
  readonly searchMs: number;
  readonly clockMs: number;
}

const sizes: readonly Size[] = [
  { name: '1 M', events: 1e6, indexedMs: 800, tileMs: 4, searchMs: 10, clockMs: 0.2 },
  { name: '10 M', events: 1e7, indexedMs: 5_000, tileMs: 8, searchMs: 50, clockMs: 1 },
];
const visibleRows = 40;
const pixels = 1_600;

export async function benchmark(): Promise<readonly BenchmarkResult[]> {
  const results: BenchmarkResult[] = [];
  for (const size of sizes) results.push(...(await measure(size)));
  return results;
}

/** Measures from the trace in memory on, without decoding and replay. */
async function measure(size: Size): Promise<readonly BenchmarkResult[]> {
  const trace = syntheticTrace({ events: size.events });
  const openTimes: number[] = [];
  let source = sourceOfTrace(trace);
  for (let round = 0; round < 3; round++)
    openTimes.push(
      await timed(async () => {
        source = sourceOfTrace(trace);
      }),
    );
  const firstTile = await timed(() =>
    source.tile({
      fromNs: 0,
      toNs: trace.header.durationNs,
      firstRow: 0,
      endRow: visibleRows,
      nsPerPixel: trace.header.durationNs / pixels,
    }),
  );
  await source.rows(await openThreads(source));
  const firstOpenTile = await timed(() => randomTile(source, trace, 0, random(1)));
  const tiles = await tileTimes(source, trace);
  const clocks = await clockTimes(trace);
  return [
    createResult(`viewing/index ${size.name}`, 'ms', openTimes, {
      target: size.indexedMs,
      note: 'target for opening a trace; excludes decoding and replay',
    }),
    createResult(`viewing/first tile ${size.name}`, 'ms', [firstTile]),
    createResult(`viewing/first tile expanded ${size.name}`, 'ms', [firstOpenTile]),
    createResult(`viewing/tile p50 ${size.name}`, 'ms', [percentile(tiles, 0.5)], {
      note: `${visibleRows} rows × ${pixels} px, windows of all zooms`,
    }),
    createResult(`viewing/tile p95 ${size.name}`, 'ms', [percentile(tiles, 0.95)], { target: size.tileMs }),
    createResult(`viewing/search ${size.name}`, 'ms', await searchTimes(source), { target: size.searchMs }),
    createResult(`viewing/clock p99 ${size.name}`, 'ms', [percentile(clocks, 0.99)], { target: size.clockMs }),
    ...(await measureAnalyses(source, trace, size)),
  ];
}

async function measureAnalyses(source: TimelineSource, trace: Trace, { name }: Size): Promise<readonly BenchmarkResult[]> {
  const story = await timed(() => source.runStory());
  const next = random(3);
  const selections: number[] = [];
  for (let round = 0; round <= 40; round++) {
    const selection = { kind: 'slice', index: Math.floor(next() * trace.slices.count) } as const;
    selections.push(await timed(() => Promise.all([source.detail(selection), source.locate(selection), source.causes(selection)])));
  }
  const search = await timed(() => source.search('e', 100));
  await source.rows({ ...defaultRowOptions, filter: 'e' });
  const filtered = await timed(() => randomTile(source, trace, 0, random(1)));
  return [
    createResult(`viewing/findings and story ${name}`, 'ms', [story]),
    createResult(`viewing/first selection ${name}`, 'ms', selections.slice(0, 1)),
    createResult(`viewing/selection p95 ${name}`, 'ms', [percentile(selections.slice(1), 0.95)]),
    createResult(`viewing/search for one letter ${name}`, 'ms', [search]),
    createResult(`viewing/first filtered tile ${name}`, 'ms', [filtered], { note: 'almost everything matches' }),
  ];
}

async function timed(work: () => Promise<unknown>): Promise<number> {
  const start = performance.now();
  await work();
  return performance.now() - start;
}

/** Expands the folded functions, so that tiles have all kinds of rows. */
async function openThreads(source: TimelineSource): Promise<RowOptions> {
  const { rows } = await source.rows(defaultRowOptions);
  return { ...defaultRowOptions, toggled: rows.filter(({ kind, collapsed }) => kind === 'group' && collapsed).map(({ key }) => key) };
}

async function tileTimes(source: TimelineSource, trace: Trace): Promise<number[]> {
  const next = random(7);
  const times: number[] = [];
  for (let round = 0; round < 220; round++) {
    const zoom = next() * 5;
    const time = await timed(() => randomTile(source, trace, zoom, next));
    // Ignore the first rounds, which build indexes for rows that were not visible before.
    if (round >= 20) times.push(time);
  }
  return times;
}

async function randomTile(source: TimelineSource, trace: Trace, zoom: number, next: () => number): Promise<unknown> {
  const span = trace.header.durationNs / 10 ** zoom;
  const fromNs = next() * (trace.header.durationNs - span);
  const firstRow = Math.floor(next() * 3) * visibleRows;
  return source.tile({ fromNs, toNs: fromNs + span, firstRow, endRow: firstRow + visibleRows, nsPerPixel: span / pixels });
}

async function searchTimes(source: TimelineSource): Promise<number[]> {
  await source.search('warm', 100);
  const times: number[] = [];
  for (const query of ['fetchPage', 'parse', 'get /item', 'lane:crawler save', 'nothing of this name'])
    times.push(await timed(() => source.search(query, 1_000)));
  return times;
}

async function clockTimes(trace: Trace): Promise<number[]> {
  const index = indexClocks(trace);
  const next = random(11);
  const times: number[] = [];
  for (let round = 0; round < 200; round++) {
    const event = Math.floor(next() * trace.events.count);
    times.push(await timed(async () => clockOf(index, event)));
  }
  return times;
}

function random(seed: number): () => number {
  let state = seed;
  return () => {
    state = (state * 48_271) % 2_147_483_647;
    return state / 2_147_483_647;
  };
}
