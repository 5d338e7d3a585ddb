// Replay of counters: which lane, process and thread each belongs to, and counters that are derived from tasks.

import { describe, expect, it } from 'vitest';
import type { Trace } from '../../../src/model/trace/trace.ts';
import { codeOf, counterKinds, spanKinds } from '../../../src/model/vocabulary.ts';
import { RecordWriter } from '../../../src/model/wire/recordWriter.ts';
import { replay, type SegmentInput } from '../../../src/replay/replay.ts';
import { samplerSegment } from '../../support/counters.ts';
import { segmentOf, testManifest } from '../../support/recordStream.ts';
import { checkTrace } from '../../support/traceInvariants.ts';

const ms = 1e6;

function traceOf(...segments: readonly SegmentInput[]): Trace {
  const trace = replay(testManifest, segments);
  expect(checkTrace(trace)).toEqual([]);
  return trace;
}

/** One line per series, such as `CPU ▸ memory: memory 1ms 5, 2ms 7 until 9ms`. */
function textOf({ counters, lanes }: Trace): readonly string[] {
  const path = (lane: number): string =>
    lanes[lane].kind === 'system' ? `${path(lanes[lane].parent)} ▸ ${lanes[lane].name}` : lanes[lane].name;
  return counters.series.map(({ lane, kind, firstSample, endSample, endNs }) => {
    const steps = Array.from({ length: endSample - firstSample }, (_, at) => {
      const sample = firstSample + at;
      return `${counters.fromNs.at(sample) / ms}ms ${counters.value[sample]}`;
    });
    return `${path(lane)}: ${counterKinds[kind]} ${steps.join(', ')} until ${endNs / ms}ms`;
  });
}

const endAt =
  (end: number) =>
  (records: RecordWriter): void =>
    records.end(end * ms, 0, 0);

describe('replay, for counters', () => {
  it('keeps a stall that no sample covers yet in a trace that was saved while the program ran', () => {
    const stall = codeOf(spanKinds, 'stall');
    const { ended: _, ...running } = testManifest;
    const { spans } = replay({ ...running, savedNs: 600 * ms }, [
      segmentOf({ osThread: 1 }, (records) => records.span(500 * ms, stall, 400 * ms, 400 * ms, '')),
      samplerSegment([
        { kind: 'running', pid: 1, osThread: 1, values: [0] },
        { kind: 'runnable', pid: 1, osThread: 1, values: [0] },
      ]),
    ]);
    expect([...spans.kind.subarray(0, spans.count)]).toContain(stall);
  });

  it('creates counter lanes below their process, by JavaScript thread or name of the OS thread', () => {
    const trace = traceOf(
      segmentOf({ osThread: 1 }, endAt(9)),
      segmentOf({ threadId: 1, osThread: 7, name: 'worker' }, endAt(9)),
      samplerSegment([
        { kind: 'running', pid: 0, osThread: 0, values: [15000] },
        { kind: 'running', pid: 1, osThread: 0, values: [9000, 9000, 100] },
        { kind: 'memory', pid: 1, osThread: 0, values: [5, 7, 7] },
        { kind: 'running', pid: 1, osThread: 1, name: 'MainThread', values: [10000] },
        { kind: 'runnable', pid: 1, osThread: 7, name: 'x', values: [5000] },
        { kind: 'running', pid: 1, osThread: 8, name: 'libuv-worker', values: [1] },
        { kind: 'running', pid: 1, osThread: 9, name: 'libuv-worker', values: [2] },
        { kind: 'running', pid: 1, osThread: 10, name: 'V8Worker', values: [3] },
      ]),
    );
    expect(textOf(trace)).toEqual([
      'app.ts ▸ CPU: running 0ms 0.9, 2ms 0.01 until 3ms',
      'app.ts ▸ CPU ▸ memory: memory 1ms 5, 2ms 7 until 9ms',
      'app.ts ▸ CPU ▸ libuv pool ▸ libuv-worker 1: running 0ms 0.0001 until 1ms',
      'app.ts ▸ CPU ▸ libuv pool ▸ libuv-worker 2: running 0ms 0.0002 until 1ms',
      'app.ts ▸ CPU ▸ CPU · main thread: running 0ms 1 until 1ms',
      'app.ts ▸ CPU ▸ CPU · worker: runnable 0ms 0.5 until 1ms',
      'app.ts ▸ CPU ▸ runtime threads ▸ V8Worker: running 0ms 0.00030000000000000003 until 1ms',
      'machine ▸ CPU of the machine: running 0ms 1.5 until 1ms',
    ]);
    expect(trace.counters.series.map(({ thread }) => thread)).toEqual([-1, -1, -1, -1, 0, 1, -1, -1]);
    expect(trace.header.gaps).toEqual([]);
    expect(trace.header.sampler).toEqual({ everyMs: 1, end: { passes: 3, costNs: 5, unsampledThreads: 0 } });
  });

  it('assigns samples to the process that had the pid when they were taken', () => {
    const trace = traceOf(
      segmentOf({ osThread: 1, startNs: 0 }, endAt(1)),
      segmentOf({ osThread: 1, startNs: 2 * ms }, endAt(9)),
      samplerSegment([{ kind: 'running', pid: 1, osThread: 0, values: [7] }]),
    );
    const [process] = trace.lanes.flatMap((lane, at) => (lane.name === 'CPU' ? [trace.lanes[lane.parent].name, at] : []));
    expect(process).toBe('app.ts (pid 1)');
    expect(trace.lanes.filter(({ name }) => name === 'CPU')).toHaveLength(1);
  });

  it('uses the counters that a thread records about itself when there is no sampler', () => {
    const recordOwnCounters = (records: RecordWriter): void => {
      records.series(ms, codeOf(counterKinds, 'eventLoop'), 0, 0, '');
      records.series(ms, codeOf(counterKinds, 'memory'), 0, 0, '');
      records.sample(3 * ms, 1, 5000);
      records.sample(3 * ms, 2, 1234);
      endAt(9)(records);
    };
    expect(textOf(traceOf(segmentOf({}, recordOwnCounters)))).toEqual([
      'app.ts ▸ CPU ▸ memory: memory 3ms 1234 until 9ms',
      'app.ts ▸ CPU ▸ event loop · main thread: eventLoop 1ms 0.5 until 3ms',
    ]);
  });

  it('derives the busy threads and the queued requests of the libuv thread pool from tasks', () => {
    const requests = (records: RecordWriter): void => {
      records.string('PBKDF2REQUEST');
      records.string('TCPWRAP');
      for (let id = 2; id < 5; id++) records.asyncInit(id * ms, id, 1, 1);
      records.asyncInit(4 * ms, 9, 2, 1);
      for (let id = 2; id < 5; id++) {
        records.asyncBefore((id + 4) * ms, id);
        records.asyncAfter((id + 4) * ms + 1, id);
      }
      endAt(10)(records);
    };
    const sampled = samplerSegment([{ kind: 'running', pid: 1, osThread: 0, values: [0] }]);
    const pool = textOf(traceOf(segmentOf({ threadPoolSize: '2' }, requests), sampled)).filter((line) => line.includes('pool'));
    expect(pool).toEqual([
      'app.ts ▸ CPU ▸ libuv pool: poolBusy 0ms 0, 2ms 1, 3ms 2, 7ms 1, 8ms 0 until 10ms',
      'app.ts ▸ CPU ▸ libuv pool: poolQueued 0ms 0, 4ms 1, 6ms 0 until 10ms',
    ]);
  });

  it('creates no counters when nothing was sampled', () => {
    const trace = traceOf(segmentOf({}, endAt(1)));
    expect([trace.counters.count, trace.lanes.some(({ kind }) => kind === 'system')]).toEqual([0, false]);
  });

  it('does not count what the machine cannot sample as a gap of the run', () => {
    const machine = { ...testManifest.machine, unsampled: 'Not supported.' };
    expect(replay({ ...testManifest, machine }, [segmentOf({}, endAt(1))]).header.gaps).toEqual([]);
  });

  it('reports that the first samples were deleted', () => {
    const sampler = new RecordWriter(1000);
    sampler.sampler('{"everyMs":50}');
    sampler.checkpoint(5000 * ms, { records: 90, lost: 0, strings: 0, sites: 0, shared: 0, series: 0, ...sampler.state });
    const segment = { frames: [{ payload: sampler.output.payload.slice() }], cutBytes: 0 };
    expect(replay(testManifest, [segmentOf({}, endAt(1)), segment]).header.gaps).toEqual([
      'CPU usage and memory before 5.000 s were dropped to keep the recording within its time or size limit.',
    ]);
  });

  it('ignores samples of undefined series and series of an unknown kind', () => {
    const odd = (records: RecordWriter): void => {
      records.series(0, 200, 0, 0, '');
      records.sample(ms, 1, 5);
      records.sample(ms, 7, 5);
      records.seriesEnd(ms, 9);
      endAt(2)(records);
    };
    expect(textOf(traceOf(segmentOf({}, odd)))).toEqual([]);
  });
});
