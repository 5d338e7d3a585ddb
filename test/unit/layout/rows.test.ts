// Rows of the timeline, depending on which lanes are collapsed or expanded.

import { describe, expect, it } from 'vitest';
import type { Row } from '../../../src/layout/geometry.ts';
import { defaultRowOptions, layoutRows, type RowOptions, rowOfTask } from '../../../src/layout/rows.ts';
import { maxGroupRows } from '../../../src/layout/taskPacking.ts';
import { TraceIndex } from '../../../src/layout/traceIndex.ts';
import type { Trace } from '../../../src/model/trace.ts';
import { syntheticTrace } from '../../support/syntheticTrace.ts';

const small = syntheticTrace({ events: 800, processes: 2, threads: 2, functions: 4 });
const rowsOf = (trace: Trace, state: Partial<RowOptions> = {}): readonly Row[] =>
  layoutRows(new TraceIndex(trace), { ...defaultRowOptions, ...state }).rows;
const laneOf = (trace: Trace, name: string): number => trace.lanes.findIndex((lane) => lane.name === name);
const draw = (rows: readonly Row[]): string[] =>
  rows.map(({ kind, level, label, facts }) => `${'  '.repeat(level)}${kind} ${label} | ${facts}`.trimEnd());

describe('layoutRows', () => {
  it('shows no machine row for a single machine', () => {
    expect(draw(rowsOf(small).filter(({ level }) => level === 0))).toEqual([
      'process crawler | process · pid 4711',
      'process api | process · pid 4712',
    ]);
  });

  it('shows a row for each of several machines', () => {
    const two: Trace = { ...small, lanes: [...small.lanes, { ...small.lanes[0], name: 'there' }] };
    expect(draw(rowsOf(two).filter(({ level }) => level === 0))).toEqual(['machine here | machine', 'machine there | machine']);
  });

  it('packs a group into as many rows as it has tasks at the same time, and shows the number of tasks', () => {
    const index = new TraceIndex(small);
    const layout = layoutRows(index, defaultRowOptions);
    for (const [lane, group] of index.groups) {
      const rows = layout.rows.filter((row) => row.lane === lane);
      expect(rows).toHaveLength(Math.min(maxGroupRows, group.maxConcurrent));
      expect(rows[0].facts).toContain(`×${group.tasks.length}`);
      expect(rows.slice(1).every(({ label }) => label === '')).toBe(true);
    }
  });

  it('merges the tasks that exceed the maximum number of rows into the last row, and labels it', () => {
    const crowd = syntheticTrace({ events: 1_500, processes: 1, threads: 1, functions: 1 });
    const rows = rowsOf(crowd).filter(({ kind }) => kind === 'tasks');
    expect(rows).toHaveLength(maxGroupRows);
    expect(rows.at(-1)?.facts).toMatch(/^\d+ rows merged$/);
    expect(rows[0].facts).toMatch(/^×\d+, \d+ at once$/);
  });

  it('collapses a thread into one row', () => {
    const thread = small.threads[0].lane;
    const rows = rowsOf(small, { toggled: [thread] });
    expect(rows.some(({ lane }) => small.lanes[lane].parent === thread)).toBe(false);
    expect(rows.find(({ lane }) => lane === thread)).toMatchObject({ collapsible: true, collapsed: true });
  });

  it('collapses a group into one row', () => {
    const lane = laneOf(small, 'fetchPage0');
    expect(rowsOf(small, { toggled: [lane] }).filter((row) => row.lane === lane)).toMatchObject([{ collapsed: true, rowInGroup: 0 }]);
  });

  it('gives each task of a group its own row if chosen', () => {
    const lane = laneOf(small, 'fetchPage0');
    const index = new TraceIndex(small);
    const layout = layoutRows(index, { ...defaultRowOptions, oneTaskPerRow: [lane] });
    const group = index.groups.get(lane);
    const rows = layout.rows.filter((row) => row.lane === lane);
    expect(rows.map(({ task }) => task)).toEqual(group?.tasks);
    for (const { task } of rows) expect(layout.rows[rowOfTask(index, layout, task)].task).toBe(task);
  });

  it('shows fewer than 120 rows at first for a trace with hundreds of functions', () => {
    const rows = rowsOf(syntheticTrace({ events: 60_000, threads: 40, functions: 400 }));
    expect(rows.length).toBeLessThan(120);
    expect(rows.some(({ kind }) => kind === 'tasks')).toBe(true);
  });

  it('packs the functions of a thread only while they need few rows', () => {
    const crowded = syntheticTrace({ events: 6_000, processes: 1, threads: 1, functions: 10 });
    const index = new TraceIndex(crowded);
    const heights = (state: RowOptions): number[] =>
      [...index.groups.keys()].map((lane) => layoutRows(index, state).rows.filter((row) => row.lane === lane).length);
    const packed = [...index.groups.values()].map((group) => group.rowCount('packed'));
    expect(packed.reduce((sum, rowCount) => sum + rowCount, 0)).toBeLessThan(60);
    expect(heights(defaultRowOptions)).toEqual(packed);
    const manyThreads = { ...crowded, threads: [...crowded.threads, ...crowded.threads, ...crowded.threads] };
    const manyThreadsIndex = new TraceIndex(manyThreads);
    const rows = layoutRows(manyThreadsIndex, defaultRowOptions).rows.filter(({ kind }) => kind === 'tasks');
    expect(rows.length).toBeLessThan(packed.reduce((sum, rowCount) => sum + rowCount, 0));
  });

  it('gives groups of runtime tasks fewer rows than groups of user code', () => {
    const tall = syntheticTrace({ events: 6_000, processes: 1, threads: 1, functions: 10 });
    const ofRuntime: Trace = { ...tall, lanes: tall.lanes.map((lane) => ({ ...lane, source: 0 })) };
    const highest = (trace: Trace): number => {
      const { rows } = layoutRows(new TraceIndex(trace), defaultRowOptions);
      return Math.max(...trace.lanes.map((_, lane) => rows.filter((row) => row.lane === lane).length));
    };
    expect(highest(tall)).toBeGreaterThan(3);
    expect(highest(ofRuntime)).toBeLessThanOrEqual(3);
  });

  it('hides idle lanes with hideIdle', () => {
    const idle: Trace = {
      ...small,
      lanes: [...small.lanes, { ...small.lanes[1], name: 'sleeper' }],
      laneOrder: [...small.laneOrder, small.lanes.length],
    };
    expect(rowsOf(idle).map(({ label }) => label)).toContain('sleeper');
    expect(rowsOf(idle, { hideIdle: true }).map(({ label }) => label)).not.toContain('sleeper');
  });
});
