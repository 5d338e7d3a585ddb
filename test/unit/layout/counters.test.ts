// Counters on rows and in tiles: they match the samples at every zoom level.

import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { Tile } from '../../../src/layout/geometry.ts';
import { hitTest } from '../../../src/layout/hitTest.ts';
import { defaultRowOptions, layoutRows, type RowLayout } from '../../../src/layout/rows.ts';
import { layoutTile } from '../../../src/layout/tile.ts';
import { TraceIndex } from '../../../src/layout/traceIndex.ts';
import { replay } from '../../../src/replay/replay.ts';
import { samplerSegment } from '../../support/counters.ts';
import { segmentOf, testManifest } from '../../support/recordStream.ts';

const ms = 1e6;

interface Sampled {
  readonly index: TraceIndex;
  readonly layout: RowLayout;
  /** The row of a lane, with all counters expanded. */
  readonly rowOf: (lane: string) => number;
}

function sampled(running: readonly number[], runnable: readonly number[], memory: readonly number[] = []): Sampled {
  const trace = replay(testManifest, [
    segmentOf({ osThread: 1 }, (records) => records.end(Math.max(running.length, runnable.length, memory.length) * ms, 0, 0)),
    samplerSegment([
      { kind: 'running', pid: 1, osThread: 0, values: running },
      { kind: 'memory', pid: 1, osThread: 0, values: memory },
      { kind: 'running', pid: 1, osThread: 1, values: running },
      { kind: 'runnable', pid: 1, osThread: 1, values: runnable },
    ]),
  ]);
  const index = new TraceIndex(trace);
  const toggled = trace.laneOrder.filter((lane) => ['machine', 'system'].includes(trace.lanes[lane].kind));
  const layout = layoutRows(index, { ...defaultRowOptions, toggled });
  return { index, layout, rowOf: (lane) => layout.rows.findIndex(({ label }) => label === lane) };
}

/** The area of a layer of a row: its mean height (a part of the row) × nanoseconds. */
function areaOf({ counters }: Tile, row: number, wanted: number): number {
  let area = 0;
  for (let i = 0; i < counters.from.length; i++) {
    if (counters.row[i] === row && counters.layer[i] === wanted)
      area += (counters.to[i] - counters.from[i]) * (counters.mean[i] - counters.base[i]);
  }
  return area;
}

const parts = fc.array(fc.nat(5000), { minLength: 1, maxLength: 400 });

describe('counter rows', () => {
  it('are collapsed below one CPU row, and show a maximum or a mean', () => {
    const { index, layout } = sampled([5000, 7500], [2500, 0], [150e6, 87.3e6]);
    const collapsed = layoutRows(index, defaultRowOptions);
    const labels = ({ rows }: RowLayout): readonly string[] => rows.map(({ label, facts, top }) => `${label} | ${facts} | ${top ?? ''}`);
    expect(labels(collapsed).slice(-1)).toEqual(['CPU |  | 0–1 CPU']);
    expect(labels(layout).slice(-3)).toEqual([
      'CPU | max 0.75 CPUs | 0–1 CPU',
      'memory | max 150 MB | 150 MB',
      'CPU · main thread | 63% | 100%',
    ]);
  });

  it('show the event-loop delay only where callbacks were recorded, and its maximum as a lower bound', () => {
    const thread = segmentOf({ osThread: 1 }, (records) => {
      const delayImmediate = (id: number, atMs: number): void => {
        records.asyncInit(atMs * ms, id, 1, 1);
        records.asyncBefore((atMs + 2) * ms, id);
        records.asyncAfter((atMs + 3) * ms, id);
      };
      records.string('Immediate');
      delayImmediate(2, 11);
      records.watchStart(30 * ms);
      records.lookStart(70 * ms, 0);
      delayImmediate(3, 91);
      records.end(100 * ms, 0, 0);
    });
    const index = new TraceIndex(replay(testManifest, [thread, samplerSegment([{ kind: 'running', pid: 1, osThread: 0, values: [0] }])]));
    const { lanes, laneOrder } = index.trace;
    const layout = layoutRows(index, {
      ...defaultRowOptions,
      toggled: laneOrder.filter((lane) => ['machine', 'system'].includes(lanes[lane].kind)),
    });
    const row = layout.rows.findIndex(({ label }) => label.includes('delay'));
    const { counters } = layoutTile(index, layout, { fromNs: 0, toNs: 100 * ms, firstRow: row, endRow: row + 1, nsPerPixel: ms });
    const drawn = Array.from(counters.from, (from, at) => `${from / ms}–${counters.to[at] / ms}`);
    expect([layout.rows[row].facts, drawn.join(' ')]).toEqual(['≥ 2.00 ms', '0–10 10–20 20–30 70–90 90–100']);
  });

  it('property: the area of a counter equals the sum of its samples at every zoom level @variant', async () => {
    await fc.assert(
      fc.property(parts, parts, fc.integer({ min: 1, max: 900 }), (running, runnable, pixels) => {
        const { index, layout, rowOf } = sampled(running, runnable);
        const row = rowOf('CPU · main thread');
        const span = Math.max(running.length, runnable.length) * ms;
        const tile = layoutTile(index, layout, {
          fromNs: 0,
          toNs: span,
          firstRow: 0,
          endRow: layout.rows.length,
          nsPerPixel: span / pixels,
        });
        const sum = (values: readonly number[]): number => values.reduce((total, value) => total + value * 1e-4 * ms, 0);
        expect(areaOf(tile, row, 0) / ms).toBeCloseTo(sum(running) / ms, 2);
        expect(areaOf(tile, row, 1) / ms).toBeCloseTo(sum(runnable) / ms, 2);
        expect(
          tile.counters.from.filter((_, i) => tile.counters.row[i] === row && tile.counters.layer[i] === 0).length,
        ).toBeLessThanOrEqual(Math.max(pixels + 2, 1));
      }),
      { numRuns: 40 },
    );
  });

  it('property: the areas of a counter stay inside its row and do not overlap', async () => {
    await fc.assert(
      fc.property(parts, parts, fc.integer({ min: 1, max: 300 }), (running, runnable, pixels) => {
        const { index, layout } = sampled(running, runnable, running);
        const span = running.length * ms;
        const { counters } = layoutTile(index, layout, { fromNs: 0, toNs: span, firstRow: 0, endRow: 99, nsPerPixel: span / pixels });
        const last = new Map<string, number>();
        for (let i = 0; i < counters.from.length; i++) {
          expect(Math.min(counters.base[i], counters.mean[i])).toBeGreaterThanOrEqual(0);
          expect(counters.high[i]).toBeLessThanOrEqual(1);
          expect(counters.mean[i]).toBeGreaterThanOrEqual(counters.base[i]);
          const key = `${counters.row[i]} ${counters.layer[i]}`;
          expect(counters.from[i]).toBeGreaterThanOrEqual(last.get(key) ?? 0);
          last.set(key, counters.to[i]);
        }
      }),
      { numRuns: 40 },
    );
  });

  it('show a short peak when zoomed out', () => {
    const running = Array.from({ length: 3000 }, (_, at) => (at === 1234 ? 10_000 : 10));
    const { index, layout, rowOf } = sampled(running, []);
    const tile = layoutTile(index, layout, { fromNs: 0, toNs: 3000 * ms, firstRow: 0, endRow: 99, nsPerPixel: 100 * ms });
    const row = rowOf('CPU · main thread');
    expect(tile.counters.high.filter((high, i) => tile.counters.row[i] === row && high === 1)).toHaveLength(1);
  });

  it('are found by hitTest, with their lane', () => {
    const { index, layout, rowOf } = sampled([5000, 7500, 100], [2500, 0]);
    const tile = layoutTile(index, layout, { fromNs: 0, toNs: 3 * ms, firstRow: 0, endRow: 99, nsPerPixel: ms / 100 });
    const row = rowOf('CPU · main thread');
    const hit = hitTest(tile, { atNs: 1.5 * ms, row, reachNs: 0 });
    expect([hit?.kind, hit?.index]).toEqual(['counter', layout.rows[row].lane]);
  });
});
