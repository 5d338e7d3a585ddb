// Tiles of the timeline, and the hit test on their contents.

import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { Tile, TileRequest } from '../../../src/layout/geometry.ts';
import { hitTest } from '../../../src/layout/hitTest.ts';
import { rowKey } from '../../../src/layout/rows/rowKey.ts';
import { defaultRowOptions, layoutRows, rowOfTask } from '../../../src/layout/rows.ts';
import { layoutTile } from '../../../src/layout/tile.ts';
import { TraceIndex } from '../../../src/layout/traceIndex.ts';
import { Times } from '../../../src/model/trace/times.ts';
import { codeOf, eventKinds, markKinds } from '../../../src/model/vocabulary.ts';
import { syntheticTrace } from '../../support/syntheticTrace.ts';

const trace = syntheticTrace({ events: 20_000 });
const index = new TraceIndex(trace);
const threadLanes = trace.lanes.flatMap((lane, at) => (lane.kind === 'thread' ? [at] : []));
/** All rows expanded, so that every task has a row in its group. */
const expandedLayout = layoutRows(index, { ...defaultRowOptions, toggled: toggleAll() });

function toggleAll(): number[] {
  const hiding = new Set([...layoutRows(index, defaultRowOptions).hiddenBy.values()].flat());
  return [...hiding, ...Array.from(index.groups.keys(), (lane) => rowKey('tracks', lane))];
}

function requestOf(from: number, span: number, firstRow = 0, endRow = expandedLayout.rows.length): TileRequest {
  return { fromNs: from, toNs: from + span, firstRow, endRow, nsPerPixel: span / 800 };
}

/** The marks replace the first events, which are of the first thread. The index has no others. */
function indexWithMarks(...marks: readonly (readonly [timeNs: number, kind: (typeof markKinds)[number], name: string])[]): TraceIndex {
  const times = trace.events.timeNs.toArray();
  times.set(marks.map(([timeNs]) => timeNs));
  const events = {
    ...trace.events,
    count: marks.length,
    kind: Uint8Array.from(marks, () => codeOf(eventKinds, 'mark')),
    timeNs: Times.view(times),
    detail: Uint8Array.from(marks, ([, kind]) => codeOf(markKinds, kind)),
    name: Uint32Array.from(marks, (_, at) => trace.strings.length + at),
  };
  return new TraceIndex({ ...trace, events, strings: [...trace.strings, ...marks.map(([, , name]) => name)] });
}

const duration = trace.header.durationNs;
const someRequest = fc
  .record({ part: fc.double({ min: 0, max: 1, noNaN: true }), zoom: fc.integer({ min: 0, max: 4 }) })
  .map(({ part, zoom }) => requestOf(part * duration * (1 - 10 ** -zoom), duration * 10 ** -zoom));

describe('layoutTile', () => {
  it('property: draws every slice that is at least a pixel wide on the row of its task', async () => {
    await fc.assert(
      fc.property(someRequest, (request) => {
        const tile = layoutTile(index, expandedLayout, request);
        const drawn = new Set(Array.from(tile.slices.slice, (slice, i) => `${slice} ${tile.slices.row[i]}`));
        for (let slice = 0; slice < trace.slices.count; slice++) {
          const start = trace.slices.startNs.at(slice);
          const end = trace.slices.endNs.at(slice);
          if (end - start < request.nsPerPixel || end < request.fromNs || start > request.toNs) continue;
          const place = `${slice} ${rowOfTask(index, expandedLayout, trace.slices.task[slice])}`;
          if (!drawn.has(place)) expect.fail(`The slice and row ${place} are not drawn.`);
        }
      }),
      { numRuns: 12 },
    );
  });

  it('orders rectangles by hue, then by row', () => {
    const { slices, strips } = layoutTile(index, expandedLayout, requestOf(0, duration / 20));
    for (const { hue, row } of [slices, strips]) {
      expect(row.length).toBeGreaterThan(10);
      for (let i = 1; i < row.length; i++) expect(hue[i] * 1e6 + row[i]).toBeGreaterThanOrEqual(hue[i - 1] * 1e6 + row[i - 1]);
    }
  });

  it('draws every visible wait, both blocked and ready parts', () => {
    const request = requestOf(duration / 2, 4_000_000);
    const tile = layoutTile(index, expandedLayout, request);
    const drawn = new Set(tile.waits.wait);
    for (let wait = 0; wait < trace.waits.count; wait++) {
      const end = Number.isNaN(trace.waits.endNs.at(wait)) ? duration : trace.waits.endNs.at(wait);
      const visible =
        end - trace.waits.startNs.at(wait) >= request.nsPerPixel && end >= request.fromNs && trace.waits.startNs.at(wait) <= request.toNs;
      if (visible) expect(drawn).toContain(wait);
    }
    expect(new Set(tile.waits.ready)).toEqual(new Set([0, 1]));
  });

  it('merges the waits below a chart to at most one per pixel, without gaps', () => {
    const one = syntheticTrace({ events: 3_000, processes: 1, threads: 1, functions: 1 });
    const toNs = one.header.durationNs;
    // Every wait ends in the last tenth of the trace, each a little later than the one before.
    const waits = {
      ...one.waits,
      endNs: Times.of(one.waits.startNs.toArray().map((start) => toNs * 0.9 + start / 1_000)),
      readyNs: Times.of(new Float64Array(one.waits.count).fill(Number.NaN)),
    };
    const crowd = new TraceIndex({ ...one, waits });
    const layout = layoutRows(crowd, defaultRowOptions);
    const row = layout.rowOfLane[one.lanes.length - 1];
    const drawn = layoutTile(crowd, layout, { fromNs: 0, toNs, firstRow: row, endRow: row + 1, nsPerPixel: toNs / 200 }).waits;
    expect(layout.rows[row].crowded).toBe('chart');
    expect(waits.count).toBeGreaterThan(500);
    expect(drawn.row.length).toBeLessThanOrEqual(200);
    for (let at = waits.startNs.at(0); at < toNs * 0.9; at += toNs / 200)
      expect(drawn.from.some((from, i) => from <= at && drawn.to[i] >= at)).toBe(true);
  });

  it('draws a garbage collection on the row of its thread and on the system row of its process', () => {
    const process = trace.lanes.findIndex((lane) => lane.kind === 'process');
    const system = { ...trace.lanes[process], kind: 'system' as const, parent: process, name: 'garbage collection' };
    const withSystem = new TraceIndex({ ...trace, lanes: [...trace.lanes, system], laneOrder: [...trace.laneOrder, trace.lanes.length] });
    const layout = layoutRows(withSystem, { ...defaultRowOptions, toggled: [trace.lanes[process].parent] });
    const { spans } = layoutTile(withSystem, layout, { ...requestOf(0, duration), endRow: layout.rows.length });
    const own = layout.rowOfLane[trace.threads[0].lane];
    const systemRow = layout.rowOfLane[trace.lanes.length];
    const pauses = spans.row.filter((row) => row === own).length;
    expect(pauses).toBeGreaterThan(10);
    expect(spans.row.filter((row) => row === systemRow).length).toBeGreaterThanOrEqual(pauses);
  });

  it('draws the spans of all threads when the first thread has more than fit in a tile', () => {
    const { spans } = trace;
    const added = 6_000;
    const crowded = {
      ...spans,
      count: spans.count + added,
      thread: Uint16Array.of(...spans.thread, ...new Uint16Array(added)),
      kind: Uint8Array.of(...spans.kind, ...new Uint8Array(added).fill(spans.kind[0])),
      startNs: Times.of(Float64Array.of(...spans.startNs.toArray(), ...Array.from({ length: added }, (_, i) => (duration * i) / added))),
      endNs: Times.of(
        Float64Array.of(...spans.endNs.toArray(), ...Array.from({ length: added }, (_, i) => (duration * (i + 0.5)) / added)),
      ),
      name: new Uint32Array(spans.count + added).fill(spans.name[0]),
      task: new Int32Array(spans.count + added).fill(-1),
      lane: new Int32Array(spans.count + added).fill(-1),
    };
    const crowdedIndex = new TraceIndex({ ...trace, spans: crowded });
    const tile = layoutTile(crowdedIndex, expandedLayout, { ...requestOf(0, duration), nsPerPixel: duration / (2 * added) });
    const [first, ...others] = threadLanes.map((lane) => tile.spans.row.filter((row) => row === expandedLayout.rowOfLane[lane]).length);
    expect(others).toEqual(trace.threads.slice(1).map((_, i) => [...spans.thread].filter((thread) => thread === i + 1).length));
    expect(first + others.reduce((sum, count) => sum + count, 0)).toBe(2_000);
    const lastShown = tile.spans.from.reduce((last, from) => Math.max(last, from), 0);
    expect(lastShown).toBeGreaterThan(duration * 0.9);
  });

  it('names the marks of performance.mark that have room for a label', () => {
    const marked = indexWithMarks(
      [100, 'performance.mark', 'crowded'],
      [105, 'performance.mark', 'leader'],
      [400, 'console', 'a line of output'],
    );
    const { marks, names } = layoutTile(marked, expandedLayout, requestOf(0, 800));
    expect(Array.from(marks.name, (name) => names[name])).toEqual(['', 'leader', '']);
  });

  it('selects the mark that the label names, if several fall on the same pixel', () => {
    const marked = indexWithMarks([100, 'performance.mark', 'candidate'], [101, 'performance.mark', 'leader']);
    const tile = layoutTile(marked, expandedLayout, requestOf(0, 8000));
    expect(Array.from(tile.marks.name, (name) => tile.names[name])).toEqual(['leader']);
    expect(hitTest(tile, { atNs: 100, row: tile.marks.row[0], reachNs: 10 })).toEqual({ kind: 'event', index: 1 });
  });

  it('counts every mark that falls on the same pixel', () => {
    const { marks } = layoutTile(index, expandedLayout, requestOf(0, duration + 1));
    const mark = [...trace.events.kind].filter((kind) => kind === 10).length;
    expect(marks.count.reduce((sum, count) => sum + count, 0)).toBe(mark);
  });

  it('returns an empty tile outside the rows and the time of the trace', () => {
    const tile = layoutTile(index, expandedLayout, {
      fromNs: duration * 2,
      toNs: duration * 3,
      firstRow: 5_000,
      endRow: 6_000,
      nsPerPixel: 1,
    });
    expect([tile.slices.row.length, tile.strips.row.length, tile.waits.row.length, tile.messages.count.length]).toEqual([0, 0, 0, 0]);
  });
});

describe('hitTest', () => {
  const tile = layoutTile(index, expandedLayout, requestOf(duration / 4, duration / 100));

  function middles(group: {
    readonly from: Float32Array;
    readonly to: Float32Array;
    readonly row: Uint32Array;
  }): { readonly atNs: number; readonly row: number }[] {
    return Array.from(group.row, (row, i) => ({ atNs: tile.originNs + (group.from[i] + group.to[i]) / 2, row }));
  }

  it('property: finds every slice and strip at its center, unless a mark covers it', () => {
    const bare: Tile = {
      ...tile,
      marks: emptied(tile.marks),
    };
    const found = (at: { readonly atNs: number; readonly row: number }): unknown => hitTest(bare, { ...at, reachNs: 0 });
    expect(tile.slices.row.length).toBeGreaterThan(50);
    middles(tile.slices).forEach((at, i) => {
      expect(found(at)).toMatchObject({ kind: 'slice', index: tile.slices.slice[i] });
    });
    middles(tile.strips).forEach((at, i) => {
      expect(found(at)).toMatchObject({ kind: 'slice', index: tile.strips.slice[i] });
    });
  });

  it('finds a mark before anything below it, and a wait where nothing covers it', () => {
    const mark = { atNs: tile.originNs + tile.marks.at[0], row: tile.marks.row[0], reachNs: 0 };
    expect(hitTest(tile, mark)).toMatchObject({ kind: 'event', index: tile.marks.event[0] });
    const hits = middles(tile.waits).map((at) => hitTest(tile, { ...at, reachNs: 0 })?.kind);
    expect(hits.filter((kind) => kind === 'wait').length).toBeGreaterThan(hits.length / 2);
  });

  it('finds the shorter of two overlapping slices', () => {
    const column = (values: readonly number[]): Float32Array => Float32Array.from(values);
    const two: Tile = {
      ...tile,
      marks: emptied(tile.marks),
      strips: emptied(tile.strips),
      slices: {
        from: column([0, 4]),
        to: column([10, 6]),
        row: Uint32Array.of(0, 0),
        hue: Uint8Array.of(0, 0),
        slice: Uint32Array.of(7, 8),
      },
    };
    expect(hitTest(two, { atNs: tile.originNs + 5, row: 0, reachNs: 0 })).toMatchObject({ index: 8 });
  });

  it('returns null when nothing is within reach', () => {
    expect(hitTest(tile, { atNs: tile.originNs - 1e12, row: 0, reachNs: 10 })).toBeNull();
  });
});

function emptied<Group extends object>(group: Group): Group {
  const empty = Object.entries(group).map(([name, column]) => [name, (column as Uint32Array).slice(0, 0)]);
  return Object.fromEntries(empty) as Group;
}
