// What the rows of functions show is true: running, calling, waiting and concurrency.

import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { Concurrency } from '../../../src/layout/calls/concurrency.ts';
import { StepPyramid } from '../../../src/layout/counters/stepPyramid.ts';
import { sumSteps } from '../../../src/layout/counters/sumSteps.ts';
import type { Tile } from '../../../src/layout/geometry.ts';
import { hitTest } from '../../../src/layout/hitTest.ts';
import { rowKey } from '../../../src/layout/rows/rowKey.ts';
import { defaultRowOptions, layoutRows, rowOfTask } from '../../../src/layout/rows.ts';
import { layoutTile } from '../../../src/layout/tile.ts';
import { TraceIndex } from '../../../src/layout/traceIndex.ts';
import { endOf } from '../../../src/layout/tracks/track.ts';
import { minFreedRows } from '../../../src/model/columns/freeColumn.ts';
import { outcomes } from '../../../src/model/vocabulary.ts';
import { sampleTrace } from '../../support/sampleTrace.ts';
import { traceFromText } from '../../support/traceFromText.ts';

const trace = sampleTrace();
const index = new TraceIndex(trace);
const layout = layoutRows(index, { ...defaultRowOptions, toggled: [rowKey('runtime', trace.threads[0].lane)] });
const { slices, waits, tasks } = trace;

type ByRow = ReadonlyMap<number, readonly { readonly fromNs: number; readonly toNs: number }[]>;

/** @param taskOf - the task on whose row an item belongs; −1 for none */
function recorded(kind: 'slices' | 'waits', taskOf: (item: number) => number): ByRow {
  const all = Array.from({ length: trace[kind].count }, (_, at) => ({
    task: taskOf(at),
    fromNs: index[kind].start.at(at),
    toNs: endOf(index[kind], at),
  }));
  return Map.groupBy(
    all.filter(({ task }) => task >= 0).sort((a, b) => a.fromNs - b.fromNs),
    ({ task }) => rowOfTask(index, layout, task),
  );
}

function callerOf(slice: number): number {
  for (let at = slice - 1; at >= 0 && slices.depth[slice] > 0; at--)
    if (slices.depth[at] < slices.depth[slice] && tasks.thread[slices.task[at]] === tasks.thread[slices.task[slice]])
      return slices.task[at];
  return -1;
}

/** Whether all of [from, to) is within two pixels of something that was recorded. */
function isCovered({ originNs, request }: Tile, truth: ByRow, row: number, from: number, to: number): boolean {
  const slackNs = 2 * request.nsPerPixel;
  let coveredNs = originNs + from;
  for (const { fromNs, toNs } of truth.get(row) ?? []) if (fromNs - slackNs <= coveredNs) coveredNs = Math.max(coveredNs, toNs + slackNs);
  return coveredNs >= originNs + to;
}

describe('rows of functions', () => {
  it('property: a tile never shows time that no event has', async () => {
    const running = recorded('slices', (slice) => slices.task[slice]);
    const truths = {
      slices: running,
      strips: running,
      waits: recorded('waits', (wait) => waits.task[wait]),
      calls: recorded('slices', callerOf),
    };
    const check = (percent: number, zoom: number): void => {
      const [fromNs, widthNs] = [(trace.header.durationNs * percent) / 100, trace.header.durationNs / 2 ** zoom];
      const tile = layoutTile(index, layout, {
        fromNs,
        toNs: fromNs + widthNs,
        nsPerPixel: widthNs / 500,
        firstRow: 0,
        endRow: layout.rows.length,
      });
      for (const part of ['slices', 'strips', 'waits', 'calls'] as const) {
        const { row, from, to } = tile[part];
        expect(
          row.filter((at, i) => layout.rows[at].kind === 'tasks' && !isCovered(tile, truths[part], at, from[i], to[i])),
          part,
        ).toHaveLength(0);
      }
      expect(tile.charts).not.toHaveLength(0);
      for (const { row, from, count } of tile.charts)
        expect(count.filter((value, i) => value > 0 && !isCovered(tile, truths.waits, row, from[i], from[i + 1]))).toHaveLength(0);
    };
    await fc.assert(fc.property(fc.nat(100), fc.nat(12), check), { numRuns: 50, examples: [[0, 0]] });
  });

  it('a wait that never ends is drawn only until its thread exits', () => {
    const short = new TraceIndex(
      traceFromText(`
      A: spawn(B)                                  end
      B:          enter(f) await(f) exit`),
    );
    const tile = layoutTile(short, layoutRows(short, defaultRowOptions), {
      fromNs: 0,
      toNs: 1e5,
      nsPerPixel: 100,
      firstRow: 0,
      endRow: 99,
    });
    expect([...tile.waits.to]).toEqual([short.trace.threads[1].endNs]);
  });

  it('property: concurrency is exact while intervals are added in any order and end later', async () => {
    const interval = fc.record({ start: fc.nat(99), length: fc.nat(30), addedIn: fc.nat(3), endedIn: fc.nat(4) });
    await fc.assert(
      fc.property(fc.array(interval, { maxLength: 400, size: 'max' }), fc.nat(99), fc.integer({ min: 1, max: 99 }), (all, from, width) => {
        const concurrency = new Concurrency();
        for (let round = 0; round < 4; round++) {
          const endAt = (at: number): number => (all[at].endedIn <= round ? all[at].start + all[at].length : Number.NaN);
          for (const [at, { addedIn }] of all.entries()) if (addedIn === round) concurrency.add(at);
          concurrency.update({ start: { at: (at) => all[at].start }, end: { at: endAt } });
          const countAt = (time: number): number =>
            all.filter(({ start, addedIn }, at) => addedIn <= round && start <= time && !(endAt(at) <= time)).length;
          expect(concurrency.peakIn(from, from + width)).toBe(Math.max(...Array.from({ length: width }, (_, at) => countAt(from + at))));
        }
      }),
      // Shrinking hundreds of intervals takes minutes.
      { endOnFailure: true },
    );
  });

  it('stays right when more intervals follow so many that their times were packed', () => {
    const many = minFreedRows + 1;
    const startAt = (at: number): number => (at < many ? 10 * at : 500 + at - many);
    const intervals = { start: { at: startAt }, end: { at: (at: number) => startAt(at) + 25 } };
    const concurrency = new Concurrency();
    const peaksAfter = (from: number, to: number): readonly number[] => {
      for (let at = from; at < to; at++) concurrency.add(at);
      concurrency.update(intervals);
      return [0, 500, 10 * many].map((fromNs) => concurrency.peakIn(fromNs, fromNs + 10));
    };
    expect(peaksAfter(0, many)).toEqual([1, 3, 2]);
    expect(peaksAfter(many, many + 2)).toEqual([1, 5, 2]);
    expect(peaksAfter(many + 2, many + 3)).toEqual([1, 6, 2]);
  });
});

it('the CPU row adds up processes that live at different times', () => {
  const { fromNs, value, endNs } = sumSteps([
    new StepPyramid(Float64Array.of(0, 10), Float64Array.of(1, 2), 30),
    new StepPyramid(Float64Array.of(5), Float64Array.of(4), 20),
  ]);
  expect([[...fromNs], [...value], endNs]).toEqual([[0, 5, 10, 20], [1, 5, 6, 2], 30]);
});

it('a wide wait says what it awaited, or that it has not ended', () => {
  const request = { fromNs: 0, toNs: trace.header.durationNs, nsPerPixel: 2e6, firstRow: 0, endRow: layout.rows.length };
  const labels = layoutTile(index, layout, request).waitLabels?.map(({ row, texts }) => `${layout.rows[row].label}: ${texts[0]}`);
  expect(labels).toContain('main: await crawl()  944 ms');
  expect(labels).toContainEqual(expect.stringMatching(/^watchForChanges: still waiting at crawler.ts:84, since [\d.]+\sm?s into the run$/));
});

describe('a rejection', () => {
  function failuresOf(drawing: string, nsPerPixel: number) {
    const drawn = new TraceIndex(traceFromText(drawing));
    const rows = layoutRows(drawn, defaultRowOptions);
    return { ...drawn.trace, tile: layoutTile(drawn, rows, { fromNs: 0, toNs: 1e7, nsPerPixel, firstRow: 0, endRow: 99 }) };
  }

  it('is shown and can be selected although its call is narrower than a pixel', () => {
    const { tile, tasks } = failuresOf('A: enter(f) throw(f) enter(g) exit(g) exit', 1e6);
    const failed = Array.from({ length: tasks.count }, (_, task) => outcomes[tasks.outcome[task]]).indexOf('rejected');
    expect([...tile.failures.task]).toEqual([failed]);
    expect(hitTest(tile, { atNs: 0, row: tile.failures.row[0], reachNs: 1e6 })).toEqual({ kind: 'task', index: failed });
  });

  it('is shown when the returned promise fails, not when the function returns it', () => {
    const { tile, tasks } = failuresOf('A: enter(f) enter(g) await(g) return(f,g)      resume(g) throw(g)   settle(f) exit', 100);
    expect(Array.from(tile.failures.task, (task) => tasks.settledNs.at(task))).toEqual([...tile.failures.at]);
    expect(tile.failures.at).toHaveLength(2);
  });
});
