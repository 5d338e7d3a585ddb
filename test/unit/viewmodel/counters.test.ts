// Counters in the view: details at a time, position, navigation and search.

import { describe, expect, it } from 'vitest';
import { defaultRowOptions } from '../../../src/layout/rows.ts';
import { codeOf, counterKinds } from '../../../src/model/vocabulary.ts';
import type { Detail, TimelineSource } from '../../../src/protocol/timelineSource.ts';
import { replay } from '../../../src/replay/replay.ts';
import { samplerSegment } from '../../support/counters.ts';
import { segmentOf, testManifest } from '../../support/recordStream.ts';
import { sourceOfTrace } from '../../support/sourceOfTrace.ts';

const ms = 1e6;

const trace = replay(
  {
    ...testManifest,
    machine: { ...testManifest.machine, topology: { sockets: 1, coresPerSocket: 2, threadsPerCore: 1 }, container: 'docker' },
  },
  [
    segmentOf({ osThread: 1, threadPoolSize: '2', v8Version: '13', uvVersion: '1.52' }, (records) => {
      records.string('FSREQCALLBACK');
      for (let id = 2; id < 5; id++) records.asyncInit(id, id, 1, 1);
      records.series(0, codeOf(counterKinds, 'heap'), 0, 0, '');
      records.sample(ms, 1, 7e6);
      records.end(10 * ms, 0, 0);
    }),
    samplerSegment([
      { kind: 'running', pid: 0, osThread: 0, values: [15000] },
      { kind: 'running', pid: 1, osThread: 0, values: [10000] },
      { kind: 'running', pid: 1, osThread: 1, values: [2500, 7500, 7500, 0] },
      { kind: 'runnable', pid: 1, osThread: 1, values: [5000, 0, 0, 0] },
    ]),
  ],
);
const source: TimelineSource = sourceOfTrace(trace);

function laneNamed(name: string): number {
  return trace.lanes.findIndex((lane) => lane.name === name);
}

function factsOf(detail: Detail): readonly string[] {
  return detail.facts.map(({ name, value }) => `${name}: ${value.map(({ text }) => text).join('')}`);
}

async function factsAt(lane: string, atNs: number): Promise<readonly string[]> {
  return factsOf(await source.detail({ kind: 'counter', index: laneNamed(lane), atNs }));
}

const machine = trace.lanes.findIndex(({ kind }) => kind === 'machine');

describe('createTimelineSource, for a counter', () => {
  it('shows its values at a time and over the whole run', async () => {
    expect(await factsAt('CPU · main thread', 0.5 * ms)).toEqual([
      'on CPU: 25%',
      'waiting for CPU: 50%',
      'idle: 25%',
      'duration: 1.00 ms, starting at 0 s',
      'average: 44% on CPU, 13% waiting for CPU',
      'maximum: 75% on CPU, 50% waiting for CPU',
    ]);
    expect(await factsAt('CPU of the machine', 0.5 * ms)).toContain('on CPU: 1.50 CPUs');
    expect(await factsAt('heap · main thread', 5 * ms)).toEqual(expect.arrayContaining(['heap in use: 7.00 MB', 'maximum: 7.00 MB']));
  });

  it('shows the number and the kinds of requests of the thread pool', async () => {
    expect((await factsAt('libuv pool', 5 * ms)).slice(0, 3)).toEqual(['active: 2', 'queued: 1', 'requests: fs × 3']);
  });

  it('shows “no data” when there are no samples', async () => {
    expect(await factsAt('CPU · main thread', 9 * ms)).toEqual(['time: 9.00 ms: no data']);
  });

  it('returns its position, the steps before and after it, and its lane as the cause', async () => {
    const lane = laneNamed('CPU · main thread');
    const at = { kind: 'counter' as const, index: lane, atNs: 1.7 * ms };
    await source.rows({ ...defaultRowOptions, toggled: [machine, laneNamed('CPU')] });
    const place = await source.locate(at);
    expect([place.fromNs, place.toNs, place.lanes]).toEqual([ms, 3 * ms, []]);
    expect(await source.neighbor(at, 'next')).toEqual({ ...at, atNs: 3 * ms });
    expect(await source.neighbor(at, 'previous')).toEqual({ ...at, atNs: 0 });
    expect(await source.neighbor({ ...at, atNs: 0 }, 'previous')).toBeNull();
  });

  it('returns the lanes to expand when it is hidden', async () => {
    await source.rows(defaultRowOptions);
    const place = await source.locate({ kind: 'counter', index: laneNamed('CPU · main thread'), atNs: 0 });
    expect([place.row, place.lanes]).toEqual([-1, [machine, laneNamed('CPU')]]);
  });

  it('finds it by name', async () => {
    const { matches } = await source.search('heap', 10);
    expect(matches.map(({ title, facts }) => [title, facts])).toEqual([['heap · main thread', 'counter']]);
  });

  it('rejects a counter that is not in the trace', async () => {
    await expect(source.detail({ kind: 'counter', index: 99, atNs: 0 })).rejects.toThrow(/counter 99 is not in this trace/);
  });
});

describe('createTimelineSource, for a lane', () => {
  it('shows facts about the machine, a process and a thread', async () => {
    const facts = async (kind: string): Promise<readonly string[]> =>
      factsOf(await source.detail({ kind: 'lane', index: trace.lanes.findIndex((lane) => lane.kind === kind) }));
    expect(await facts('machine')).toEqual(expect.arrayContaining(['topology: 1 socket × 2 cores × 1 thread', 'runs in: docker']));
    expect(await facts('process')).toEqual([
      'pid: 1',
      'threads: 1',
      'versions: node 24.0.0, v8 13, uv 1.52',
      'Trace Concurrency: unknown',
      'libuv thread pool: 2 threads',
    ]);
    expect(await facts('thread')).toContain('waiting for a CPU: not measured');
  });
});

describe('createTimelineSource, for a slice', () => {
  it('shows the share of a long slice in which its thread was on a CPU', async () => {
    const all = (value: number): number[] => Array.from({ length: 300 }, () => value);
    const starved = replay(testManifest, [
      segmentOf({ osThread: 1 }, (records) => records.end(300 * ms, 0, 0)),
      samplerSegment([
        { kind: 'running', pid: 1, osThread: 1, values: all(1000) },
        { kind: 'runnable', pid: 1, osThread: 1, values: all(9000) },
      ]),
    ]);
    expect(factsOf(await sourceOfTrace(starved).detail({ kind: 'slice', index: 0 }))).toContain(
      'its thread: 10% running, 90% waiting for a CPU',
    );
  });

  it('shows no share for a slice that is shorter than the sampling interval', async () => {
    expect(factsOf(await source.detail({ kind: 'slice', index: 0 })).filter((fact) => fact.includes('CPU'))).toEqual([]);
  });
});
