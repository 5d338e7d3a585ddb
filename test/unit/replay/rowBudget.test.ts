// The budget of rows: it ends the replay of a dense trace with a notice, and never that of an ordinary one.

import { describe, expect, it } from 'vitest';
import { type RecordedRun, readRun } from '../../../src/model/stored/recordedRun.ts';
import type { Trace } from '../../../src/model/trace/trace.ts';
import { replay } from '../../../src/replay/replay.ts';
import { RunReplay } from '../../../src/replay/runReplay.ts';
import { totalsOf } from '../../../src/replay/totals/runTotals.ts';
import { denseKinds } from '../../support/dense/denseKinds.ts';
import { type DenseKind, denseTrace } from '../../support/dense/denseTrace.ts';
import type { RawRecord } from '../../support/fuzz/recordFormat.ts';

const notice = /^Only a part of the trace was read/;
const spawn: RawRecord = ['spawnThread', 1, 9, ''];
const calls = denseKinds.exitSettle['calls that settle']!;

const readers = {
  'at once': replay,
  'step by step': (manifest: RecordedRun['manifest'], threads: RecordedRun['threads']) => new RunReplay(manifest, threads).finish(),
  'for totals': totalsOf,
};

function runOf(kind: DenseKind, bytes: number): RecordedRun {
  return readRun(denseTrace(kind, bytes));
}

function traceOf(kind: DenseKind, bytes: number): Trace {
  const { manifest, threads } = runOf(kind, bytes);
  return replay(manifest, threads);
}

describe('threads that each fit into the budget, but not together, are read in part and with one notice', () => {
  const { manifest, threads } = runOf({ threads: 4, repeat: () => [spawn] }, 1_000_000);

  it.each(Object.entries(readers))('%s', (_, read) => {
    const { header, threads: known } = read(manifest, threads);
    expect(header.records).toBeGreaterThan(130_000);
    expect(header.records).toBeLessThan(145_000);
    expect(known.map(({ complete }) => complete)).toEqual([true, true, false]);
    expect(header.gaps).toEqual([expect.stringMatching(notice), expect.stringMatching(/^Thread 2 .*: records after .* were not read\.$/)]);
  });
});

it('a trace of 10 MB of nothing but the shortest calls is read completely', () => {
  const { header, tasks } = traceOf(calls, 10e6);
  expect(header.gaps).toEqual([]);
  expect(tasks.count).toBeGreaterThan(1_400_000);
});

describe('a trace of more than 10 MB has a larger budget, also for its first part', () => {
  const text: RawRecord = ['string', 'a'.repeat(12e6)];
  const start = (thread: number): RawRecord[] => (thread === 0 ? Array<RawRecord>(175_000).fill(spawn) : [text]);
  const { manifest, threads } = runOf({ threads: 2, start, repeat: () => [] }, 0);

  it.each(Object.entries(readers))('%s', (_, read) => {
    const { header } = read(manifest, threads);
    expect(header.gaps).toEqual([]);
    expect(header.records).toBeGreaterThan(175_000);
  });
});
