// The data source of a view: rows, positions, details, search and statistics.

import { beforeEach, describe, expect, it } from 'vitest';
import { rowKey } from '../../../src/layout/rows/rowKey.ts';
import { defaultRowOptions } from '../../../src/layout/rows.ts';
import { slicesOf } from '../../../src/model/trace/taskHistory.ts';
import type { Trace } from '../../../src/model/trace/trace.ts';
import type { Detail, Selection, TimelineSource } from '../../../src/protocol/timelineSource.ts';
import { sourceOfTrace } from '../../support/sourceOfTrace.ts';
import { syntheticTrace } from '../../support/syntheticTrace.ts';
import { eventAt, traceFromText } from '../../support/traceFromText.ts';

const trace = syntheticTrace({ events: 12_000 });
let source: TimelineSource;

beforeEach(() => {
  source = sourceOfTrace(trace);
});

describe('overview', () => {
  it('reports how the program ended', async () => {
    const endedAs = async (ended: Trace['header']['ended']): Promise<unknown> => {
      const { ended: words, failed } = await sourceOfTrace({ ...trace, header: { ...trace.header, ended } }).overview();
      return { words, failed };
    };
    expect(await endedAs({ code: 0, signal: null })).toEqual({ words: 'ended normally', failed: false });
    expect(await endedAs({ code: 3, signal: null })).toEqual({ words: 'exit code 3', failed: true });
    expect(await endedAs({ code: null, signal: 'SIGKILL' })).toEqual({ words: 'killed by SIGKILL', failed: true });
    expect(await endedAs(null)).toEqual({ words: null, failed: false });
  });
  it('reports a program that the user has stopped as neither failed nor succeeded', async () => {
    const header = { ...trace.header, ended: { code: null, signal: 'SIGINT' } };
    expect(await sourceOfTrace({ ...trace, header }).overview()).toMatchObject({
      ended: 'stopped by SIGINT',
      failed: false,
      stopped: true,
    });
  });
  it('reports damage of the file before other gaps', async () => {
    expect((await sourceOfTrace(trace, 'byte 12: expected a chunk').overview()).gaps).toEqual([
      'The file is damaged: byte 12: expected a chunk.',
    ]);
  });
});

describe('locate', () => {
  it('returns the row of a visible item, and the lanes to expand for a hidden one', async () => {
    const key = rowKey('functions', trace.threads[0].lane);
    await source.rows({ ...defaultRowOptions, toggled: [key] });
    const task = [...trace.tasks.lane].findIndex((lane) => trace.threads[trace.lanes[lane].thread].lane === trace.threads[0].lane);
    const hidden = await source.locate({ kind: 'task', index: task });
    expect(hidden).toMatchObject({ row: -1, lanes: [key] });
    const { rows } = await source.rows(defaultRowOptions);
    const place = await source.locate({ kind: 'task', index: task });
    expect(place.lanes).toEqual([]);
    expect(rows[place.row].lane).toBe(trace.tasks.lane[task]);
  });
  it('does not ask to expand a machine row that is not shown', async () => {
    const lanes = await Promise.all(Array.from({ length: 50 }, (_, m) => source.locate({ kind: 'message', index: m })));
    expect(lanes.flatMap((place) => place.lanes)).not.toContain(0);
  });
  it('rows returns a new generation with every call', async () => {
    const first = await source.rows(defaultRowOptions);
    const second = await source.rows({ ...defaultRowOptions, toggled: [1] });
    expect(second.generation).toBe(first.generation + 1);
  });
});

describe('neighbor', () => {
  it('visits the slices and waits of a task in both directions', async () => {
    const task = Array.from({ length: trace.tasks.count }, (_, t) => t).find((t) => slicesOf(trace, t).length === 3) as number;
    const walk = async (from: Selection, direction: 'next' | 'previous'): Promise<string[]> => {
      const kinds: string[] = [];
      for (let at: Selection | null = from; at !== null; at = await source.neighbor(at, direction)) kinds.push(at.kind);
      return kinds;
    };
    const expected = ['slice', 'wait', 'slice', 'wait', 'slice'];
    expect(await walk({ kind: 'slice', index: slicesOf(trace, task)[0] }, 'next')).toEqual(expected);
    expect(await walk({ kind: 'slice', index: trace.tasks.lastSlice[task] }, 'previous')).toEqual(expected);
  });
  it('returns null when there is no neighbor', async () => {
    expect(await source.neighbor({ kind: 'lane', index: trace.lanes.length - 1 }, 'next')).toBeNull();
  });
});

describe('detail', () => {
  const drawn = traceFromText(`
    A: enter(f)  await(f)                      resume(f)  exit(f)  exit
    B:                      b1  send(m)
    C:                                 recv(m)   c1
  `);
  const detailOf = (selection: Selection): Promise<Detail> => sourceOfTrace(drawn).detail(selection);
  const factsOf = (detail: Detail): Record<string, string> =>
    Object.fromEntries(detail.facts.map(({ name, value }) => [name, value.map(({ text }) => text).join('')]));

  it('names the line of the selected item: where the function starts, waits and continues', async () => {
    const source = sourceOfTrace(traceFromText('A: enter(f) await(f) resume(f) exit(f) exit'));
    const lines: string[] = [];
    for (const [kind, index] of [
      ['task', 1],
      ['slice', 1],
      ['wait', 0],
      ['slice', 2],
    ] as const)
      lines.push(`${kind} ${(await source.detail({ kind, index })).source?.line}`);
    expect(lines).toEqual(['task 1', 'slice 1', 'wait 2', 'slice 2']);
  });
  it('lists the slices and waits of a task in order', async () => {
    const task = Array.from({ length: drawn.tasks.count }, (_, t) => t).find((t) => drawn.strings[drawn.tasks.name[t]] === 'f') as number;
    const detail = await detailOf({ kind: 'task', index: task });
    expect(detail.history.lines.map(({ time, text }) => `${time} ${text.map((phrase) => phrase.text).join('')}`).join('\n')).toMatch(
      /^\+0 ns ran 10\.0 µs\n\+10\.0 µs waited 30\.0 µs .*\n\+40\.0 µs ran 11\.0 µs\n\+51\.0 µs fulfilled$/,
    );
    expect(factsOf(detail)).toMatchObject({ ran: '21.0 µs in 2 parts', outcome: 'fulfilled' });
  });
  it('shows both sides of a message and its latency', async () => {
    const facts = factsOf(await detailOf({ kind: 'message', index: 0 }));
    expect(facts.latency).toBe('7.00 µs');
    expect(facts.sent).toMatch(/B$/);
    expect(facts.received).toMatch(/C$/);
  });
  it('shows the vector clock of an event, in the order of the threads', async () => {
    const { vectorClock } = await detailOf({ kind: 'event', index: eventAt(drawn, 'c1') });
    expect(vectorClock.map(({ own }) => own)).toEqual([false, true]);
    expect(vectorClock.map(({ thread }) => thread.at(-1))).toEqual(['B', 'C']);
  });
  it('contains every fact in its plain text', async () => {
    const detail = await source.detail({ kind: 'slice', index: 500 });
    for (const { name } of detail.facts) expect(detail.plain).toContain(`${name}: `);
    expect(detail.plain).toContain(detail.history.title);
    expect(detail.plain.split('\n')[0]).toBe(detail.title);
  });
  it('supports every kind of selection, and links only to existing items', async () => {
    for (const kind of ['task', 'slice', 'wait', 'event', 'message', 'span', 'lane'] as const) {
      for (const index of [0, 7, 40]) {
        const { title, facts, history } = await source.detail({ kind, index });
        expect(title).not.toBe('');
        const phrases = [...facts.flatMap(({ value }) => value), ...history.lines.flatMap(({ text }) => text)];
        for (const { text, select } of phrases) {
          expect(text).not.toMatch(/undefined|NaN/);
          if (select !== undefined) await expect(source.locate(select)).resolves.toBeDefined();
        }
      }
    }
  });
  it('rejects items that are not in the trace', async () => {
    await expect(source.detail({ kind: 'slice', index: 1e9 })).rejects.toThrow(
      `slice 1000000000 is not in this trace, which has ${trace.slices.count}`,
    );
    await expect(source.locate({ kind: 'lane', index: -1 })).rejects.toThrow('lane -1 is not in this trace');
  });
});

describe('search', () => {
  const total = async (query: string): Promise<number> => (await source.search(query, 5)).total;

  it('finds lanes and tasks by part of their name, ignoring case', async () => {
    const tasks = [...trace.tasks.name].filter((name) => trace.strings[name].toLowerCase().includes('fetchpage')).length;
    const lanes = trace.lanes.filter((lane) => lane.name.toLowerCase().includes('fetchpage')).length;
    expect(await total('FETCHpage')).toBe(tasks + lanes);
  });
  it('limits the number of matches but not the total, and sorts matches by time', async () => {
    const { total: all, matches } = await source.search('kind:slice dur:>50us', 20);
    const starts = Array.from({ length: trace.slices.count }, (_, s) => s)
      .filter((s) => trace.slices.endNs.at(s) - trace.slices.startNs.at(s) > 50_000)
      .map((s) => trace.slices.startNs.at(s))
      .sort((a, b) => a - b);
    expect(all).toBe(starts.length);
    expect(matches.map(({ selection }) => trace.slices.startNs.at(Number(selection.index)))).toEqual(starts.slice(0, 20));
  });
  it('restricts the search to a lane and its children', async () => {
    const tasks = [...trace.tasks.thread].filter(
      (thread) => trace.lanes[trace.lanes[trace.threads[thread].lane].parent].name === 'crawler',
    ).length;
    expect(await total('lane:crawler kind:task')).toBe(tasks);
  });
  it('finds messages and marks by their text', async () => {
    expect(await total('kind:message "get /item"')).toBe(trace.messages.count);
    expect(await total('kind:mark tick')).toBe([...trace.events.kind].filter((kind) => kind === 10).length);
  });
  it('reports an invalid query, and finds nothing for an empty one', async () => {
    expect(await source.search('kind:x', 5)).toMatchObject({ total: 0, problem: expect.stringContaining('Unknown kind “x”') });
    expect(await source.search('  ', 5)).toEqual({ total: 0, matches: [], problem: null });
  });
});

describe('statistics', () => {
  it('lists the 100 functions that ran longest, with their calls in all threads', async () => {
    const { functions, functionCount } = await source.statistics(null);
    expect([functions.length, functionCount > 100]).toEqual([100, true]);
    expect(functions[0].calls).toBe([...trace.tasks.name].filter((name) => trace.strings[name] === functions[0].name.text).length);
    expect(functions.map(({ runningNs }) => runningNs)).toEqual(functions.map(({ runningNs }) => runningNs).sort((a, b) => b - a));
  });
  it('counts each matched message in one latency bucket, with an example from that bucket', async () => {
    const { messageLatency: latency } = await source.statistics(null);
    expect(latency.count).toBe([...trace.messages.receive].filter((event) => event >= 0).length);
    const { fromNs, toNs } = await source.locate(latency.buckets.at(-1)!.longest!);
    expect(toNs - fromNs).toBe(latency.maxNs);
  });
  it('minimap adds up to the running time of all processes', async () => {
    const { series } = await source.minimap(100);
    const drawn =
      series.reduce((sum, { values }) => sum + values.reduce((part, value) => part + value, 0), 0) * (trace.header.durationNs / 100);
    const ran = trace.slices.endNs.toArray().reduce((sum, end, slice) => sum + end - trace.slices.startNs.at(slice), 0);
    expect(drawn / ran).toBeCloseTo(1, 4);
    expect(series.map(({ name }) => name)).toEqual(['crawler', 'api', 'db']);
  });
});
