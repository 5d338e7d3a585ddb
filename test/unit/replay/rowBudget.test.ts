// The budget of rows: it ends the replay of a dense trace with a notice, and never that of an ordinary one.

import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { type RecordedRun, readRun } from '../../../src/model/stored/recordedRun.ts';
import type { Trace } from '../../../src/model/trace/trace.ts';
import { codeOf, type Transport, transports, wakeResults } from '../../../src/model/vocabulary.ts';
import { replay } from '../../../src/replay/replay.ts';
import { rowLimits } from '../../../src/replay/rows/rowBudget.ts';
import { RunReplay } from '../../../src/replay/runReplay.ts';
import { totalsOf } from '../../../src/replay/totals/runTotals.ts';
import { describeNoFindings, isWhole } from '../../../src/report/missing.ts';
import { denseKinds } from '../../support/dense/denseKinds.ts';
import { type DenseKind, denseTrace } from '../../support/dense/denseTrace.ts';
import type { RawRecord } from '../../support/fuzz/recordFormat.ts';

/** The limits and the traces are smaller by this factor. `npm run soak -- dense` reads them at full size. */
const scale = 50;
const fullLimits = { ...rowLimits };
beforeAll(() => void Object.assign(rowLimits, { boundedBytes: fullLimits.boundedBytes / scale, base: fullLimits.base / scale }));
afterAll(() => void Object.assign(rowLimits, fullLimits));

const notice = /^Only a part of the trace was read/;
const spawn: RawRecord = ['spawnThread', 1, 9, ''];

const readers = {
  'at once': replay,
  'step by step': (manifest: RecordedRun['manifest'], threads: RecordedRun['threads']) => new RunReplay(manifest, threads).finish(),
  'for totals': totalsOf,
};

function runOf(kind: DenseKind, bytes: number): RecordedRun {
  return readRun(denseTrace(kind, bytes / scale));
}

function traceOf(kind: DenseKind, bytes: number): Trace {
  const { manifest, threads } = runOf(kind, bytes);
  return replay(manifest, threads);
}

describe('threads that each fit into the budget, but not together, are read in part and with one notice', () => {
  // The budget is checked every few kilobytes, so longer records stop nearer to it.
  const { manifest, threads } = runOf({ threads: 4, repeat: () => [['spawnThread', 1, 9, 'w'.repeat(30)]] }, 8.5e6);

  it.each(Object.entries(readers))('%s', (_, read) => {
    const { header, threads: known } = read(manifest, threads);
    expect(header.records * scale).toBeGreaterThan(130_000);
    expect(header.records * scale).toBeLessThan(145_000);
    expect(known.map(({ complete }) => complete)).toEqual([true, true, false]);
    expect(header.gaps).toEqual([expect.stringMatching(notice), expect.stringMatching(/^Thread 2 .*: records after .* were not read\.$/)]);
  });
});

it('a trace of 10 MB of nothing but the shortest calls is read completely', () => {
  const { header, tasks } = traceOf(denseKinds.exitSettle['calls that settle']!, 10e6);
  expect(header.gaps).toEqual([]);
  expect(tasks.count * scale).toBeGreaterThan(1_400_000);
});

it.each([
  ['timers', denseKinds.asyncInit.timers!],
  ['calls that never end', denseKinds.suspend['calls that never end']!],
  ['sleeps that never end', denseKinds.sleep.sleeps!],
  ['shared buffers', denseKinds.shared['shared buffers']!],
])('%s count with the memory that they keep beside their rows, and a trace that is cut gets no all-clear', (_, kind) => {
  const trace = traceOf(kind, 10e6);
  expect(trace.header.gaps[0]).toMatch(notice);
  expect([isWhole(trace), describeNoFindings(trace)]).toEqual([false, expect.stringMatching(/^Incomplete/)]);
});

it.each([
  ['held locks', denseKinds.observation['held locks']!, 650_000],
  ['obstacles', denseKinds.observation.obstacles!, 650_000],
  ['stalls', denseKinds.span.stalls!, 650_000],
  ['partitions of 500 nodes', denseKinds.observation['nodes in partitions']!, 1500],
])('%s count with the objects that the analyses keep for them', (_, kind, tooMany) => {
  const isCut = (rows: number): boolean => {
    const start = Array.from({ length: rows / scale }, (_, at) => kind.repeat(at, 0)).flat();
    return !isWhole(traceOf({ start: () => start, repeat: () => [] }, 0));
  };
  expect([isCut(tooMany / 2.5), isCut(tooMany)]).toEqual([false, true]);
});

it('sleeps count more until they end, and sockets more than ports @variant', () => {
  const isCut = (rows: number, ...records: RawRecord[]): boolean =>
    !isWhole(traceOf({ start: () => Array.from({ length: rows / scale }, () => records).flat(), repeat: () => [] }, 0));
  const sleep: RawRecord = ['sleep', 1, 1, 0];
  const endpoint = (transport: Transport): RawRecord => ['endpoint', codeOf(transports, transport), ''];
  expect([isCut(1.4e6, sleep), isCut(1.4e6, sleep, ['awake', 1, codeOf(wakeResults, 'ok')])]).toEqual([true, false]);
  expect((['tcp', 'unix', 'messagePort'] as const).map((transport) => isCut(5e5, endpoint(transport)))).toEqual([true, true, false]);
});

it('calls that were running when their threads ended count more than calls that have returned', () => {
  const [enter, exit] = denseKinds.exit.calls!.repeat(0, 0) as [RawRecord, RawRecord];
  const isCut = (start: readonly RawRecord[]): boolean => !isWhole(traceOf({ threads: 20, start: () => start, repeat: () => [] }, 0));
  expect(isCut(Array.from({ length: 800 }, () => [enter, exit]).flat())).toBe(false);
  expect(isCut(Array<RawRecord>(800).fill(enter))).toBe(true);
});

it('threads count from the start, because those that are not read need memory too', () => {
  const start = (thread: number): RawRecord[] => (thread === 0 ? Array<RawRecord>(2000).fill(spawn) : []);
  const isFirstComplete = (threads: number): boolean => traceOf({ threads, start, repeat: () => [] }, 0).threads[0]!.complete;
  expect([isFirstComplete(2), isFirstComplete(270)]).toEqual([true, false]);
});

describe('a trace of more than 10 MB has a larger budget, also for its first part', () => {
  const text: RawRecord = ['string', 'a'.repeat(12e6 / scale)];
  const start = (thread: number): RawRecord[] => (thread === 0 ? Array<RawRecord>(175_000 / scale).fill(spawn) : [text]);
  const { manifest, threads } = runOf({ threads: 2, start, repeat: () => [] }, 0);

  it.each(Object.entries(readers))('%s', (_, read) => {
    const { header } = read(manifest, threads);
    expect(header.gaps).toEqual([]);
    expect(header.records * scale).toBeGreaterThan(175_000);
  });
});
