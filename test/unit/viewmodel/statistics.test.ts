// Summaries of lanes and areas, and statistics, compared with sums over all rows of a recorded trace.

import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { defaultRowOptions } from '../../../src/layout/rows.ts';
import { threadOfEvent } from '../../../src/model/trace/threadEvents.ts';
import type { Area, Ranking } from '../../../src/protocol/statistics.ts';
import { plainText } from '../../../src/viewmodel/labels.ts';
import { queryOfBucket } from '../../../webview/statistics/bucketLimits.ts';
import { sampleTrace } from '../../support/sampleTrace.ts';
import { sourceOfTrace } from '../../support/sourceOfTrace.ts';
import { traceFromText } from '../../support/traceFromText.ts';

const trace = sampleTrace();
const { lanes, threads, tasks, slices, waits, messages, events, header } = trace;
const source = sourceOfTrace(trace);
const laneNamed = (name: string): number => lanes.findIndex((lane) => lane.name === name);
const rowsOf = ({ count }: { readonly count: number }): number[] => [...Array(count).keys()];
const sum = (values: readonly number[]): number => values.reduce((total, value) => total + value, 0);
const totalOf = ({ entries, restNs }: Ranking): number => restNs + sum(entries.map(({ ns }) => ns));

describe('the summary of a lane', () => {
  it('counts the calls of a function, and names the lines at which it waited', async () => {
    const { figures, rankings, durations } = (await source.laneSummary(laneNamed('fetchPage')))!;
    const [waiting, slowest] = rankings;
    expect(figures[0]).toEqual({ name: 'calls', value: '31' });
    expect(figures[1]).toEqual({ name: 'peak concurrency', value: '4' });
    expect(plainText(waiting.entries[0].label)).toBe('fetchPage crawler.ts:32');
    expect(plainText(waiting.entries[0].note)).toMatch(/^longest of 33: .* 200/);
    expect(slowest.entries[0].ns).toBe(durations.maxNs);
  });
  it('lists the failed requests of a route', async () => {
    const [failed] = (await source.laneSummary(laneNamed('GET /page/:id')))!.rankings;
    expect(failed.entries.map(({ label }) => label[0].text)).toEqual(Array(2).fill(expect.stringContaining('503')));
  });
  it('says that it is incomplete if records were dropped', async () => {
    const summary = await sourceOfTrace({ ...trace, header: { ...header, dropped: 1 } }).laneSummary(laneNamed('main'));
    expect(summary?.caveat).toBe('These numbers exclude the gaps in the recording.');
  });
  it('reports calls that have not ended', async () => {
    const drawn = traceFromText('A: enter(f) await(f) end');
    const summary = await sourceOfTrace(drawn).laneSummary(drawn.lanes.findIndex(({ name }) => name === 'f'));
    expect(summary?.figures).toContainEqual({ name: 'pending', value: '1' });
  });
  it('has a query for each bar that finds as many items as the bar counts', async () => {
    for (const lane of trace.laneOrder) {
      const summary = await source.laneSummary(lane);
      for (const bucket of summary?.durations.buckets ?? []) {
        const query = queryOfBucket(summary!.query, bucket);
        expect((await source.search(query, 0)).total, query).toBe(bucket.count);
      }
    }
  });
});

describe('an area', () => {
  const time = fc.noBias(fc.nat(1000)).map((part) => Math.round((part / 1000) * header.durationNs));
  const keys = [...threads.map(({ lane }) => lane), ...['main', 'crawlPage', 'fetchPage'].map(laneNamed)];
  const areas = fc
    .tuple(time, time, fc.option(fc.subarray(keys, { minLength: 1 })))
    .map(([a, b, rows]): Area => ({ fromNs: Math.min(a, b), toNs: Math.max(a, b), rows }));
  const forAreas = (check: (area: Area) => Promise<void>) => fc.assert(fc.property(areas, check), { numRuns: 40 });
  const has = ({ rows }: Area, task: number): boolean =>
    rows === null || rows.includes(tasks.lane[task]) || rows.includes(threads[tasks.thread[task]].lane);
  const overlap = ({ fromNs, toNs }: Area, { startNs, endNs, task }: typeof slices | typeof waits, row: number): number =>
    Math.max(
      0,
      Math.min(toNs, endNs.at(row) || threads[tasks.thread[(task as Record<number, number>)[row]]].endNs) -
        Math.max(fromNs, startNs.at(row)),
    );
  const callerOf = (slice: number): number =>
    rowsOf({ count: slice }).findLast(
      (other) => slices.depth[other] < slices.depth[slice] && tasks.thread[slices.task[other]] === tasks.thread[slices.task[slice]],
    )!;
  const nested = rowsOf(slices)
    .filter((slice) => slices.depth[slice] > 0)
    .map((slice) => [slice, callerOf(slice)]);

  it('property: has the self time of the slices in it', () =>
    forAreas(async (area) => {
      const timeIn = (slice: number, owner: number): number => (has(area, slices.task[owner]) ? overlap(area, slices, slice) : 0);
      const expected =
        sum(rowsOf(slices).map((slice) => timeIn(slice, slice))) - sum(nested.map(([slice, caller]) => timeIn(slice, caller)));
      expect(totalOf((await source.areaSummary(area)).running)).toBe(expected);
      expect(sum((await source.statistics(area)).functions.map(({ runningNs }) => runningNs))).toBe(expected);
    }));
  it('property: has the time of the waits of user code in it', () =>
    forAreas(async (area) => {
      const inside = rowsOf(waits).filter((wait) => waits.source[wait] !== 0 && has(area, waits.task[wait]));
      expect(totalOf((await source.areaSummary(area)).waiting)).toBe(sum(inside.map((wait) => overlap(area, waits, wait))));
    }));
  it('property: counts the messages of its threads that start in it', () =>
    forAreas(async (area) => {
      const isOwn = (event: number): boolean => area.rows?.some((lane) => lanes[lane].thread === threadOfEvent(trace, event)) ?? true;
      const { length } = rowsOf(messages)
        .map((message) => [messages.send[message], messages.receive[message]].filter((event) => event >= 0))
        .filter((ends) => ends.some(isOwn) && events.timeNs.at(ends[0]) >= area.fromNs && events.timeNs.at(ends[0]) <= area.toNs);
      expect((await source.areaSummary(area)).story.traffic.messages).toBe(length);
      expect(sum((await source.statistics(area)).transports.map((row) => row.messages))).toBe(length);
    }));
  it('property: the parts of the critical path on the threads add up to the path in that time', () =>
    forAreas(async (area) => {
      const pathOn = async (rows: Area['rows']): Promise<number> => (await source.areaSummary({ ...area, rows })).story.timeSpent.totalNs;
      expect(sum(await Promise.all(threads.map(({ lane }) => pathOn([lane]))))).toBeCloseTo(await pathOn(null), 0);
    }));
  it('lists only the findings on its rows', async () => {
    const { story } = await source.areaSummary({ fromNs: 0, toNs: header.durationNs, rows: [laneNamed('watchForChanges')] });
    expect(story.findings.map(({ rule }) => rule)).toEqual(['never-settled']);
  });
  it('includes the functions that a collapsed row hides', async () => {
    const { rows } = await source.rows(defaultRowOptions);
    const { key } = rows.find(({ label }) => label === 'Node and libraries')!;
    const { running } = await source.areaSummary({ fromNs: 0, toNs: header.durationNs, rows: [key] });
    const labels = running.entries.map(({ label }) => label[0].text);
    expect(labels).toContain('Node and libraries');
    expect(labels).not.toContain('main');
  });
});
