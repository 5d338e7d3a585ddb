// Reads the traces and run folders of each release, and compares the results with those of its own reader.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { collectFindings } from '../../../src/analysis/rules/collectFindings.ts';
import { summarize } from '../../../src/analysis/summary/summary.ts';
import { totalsOfTrace } from '../../../src/analysis/summary/totalsOfTrace.ts';
import { createCheckReport } from '../../../src/cli/check/checkReport.ts';
import { type RunUpdate, tailRun } from '../../../src/host/runFolder/tailRun.ts';
import { loadTotals, loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { packRun } from '../../../src/host/traces/packRun.ts';
import { readRecordedRun } from '../../../src/host/traces/readRecordedRun.ts';
import { exportNdjson } from '../../../src/interchange/ndjson.ts';
import { firstLayout } from '../../../src/model/olderLayouts/firstLayout.ts';
import { countRecords, type RecordedRun, readRun } from '../../../src/model/stored/recordedRun.ts';
import { divideRun, excerptOf } from '../../../src/model/trace/excerpt.ts';
import type { Trace } from '../../../src/model/trace/trace.ts';
import { codeOf, gapReasons } from '../../../src/model/vocabulary.ts';
import { op } from '../../../src/model/wire/opcodes.ts';
import { replay } from '../../../src/replay/replay.ts';
import {
  type Fields,
  firstRelease,
  missingFields,
  releasedInfo,
  releasedLines,
  releasedRuns,
  releasesFolder,
} from '../../support/releases.ts';

const linesOf = (trace: Trace): readonly Fields[] => Array.from(exportNdjson(trace), (line) => JSON.parse(line) as Fields);
const traceOf = ({ manifest, threads }: RecordedRun): Trace => replay(manifest, threads);
const firstRun = (name: string): RecordedRun => readRecordedRun(join(firstRelease, name));

/** The fields that don't depend on ids or on the wording of names. */
const comparedFields: Readonly<Record<string, readonly string[]>> = {
  trace: ['version', 'startedAt', 'durationNs', 'lost', 'lostAtMost', 'command', 'cwd', 'level', 'ended'],
  // Not `threadId`: the first release gave the counters of a worker that of the main thread.
  lane: ['kind', 'pid'],
  task: ['kind', 'source', 'createdNs', 'settledNs'],
  slice: ['startNs', 'endNs'],
  wait: ['reason', 'source', 'startNs', 'endNs', 'mode'],
  event: ['kind', 'mark', 'transport', 'source', 'timeNs'],
  message: ['transport', 'bytes', 'name', 'reason', 'peer'],
  counter: ['kind', 'startNs', 'endNs', 'value'],
};

function contentOf(lines: readonly Fields[], types: readonly string[]): readonly string[] {
  return lines
    .filter(({ type }) => types.includes(String(type)))
    .map((line) => JSON.stringify([line.type, ...comparedFields[String(line.type)]!.map((name) => line[name])]))
    .sort();
}

const spansOf = (lines: readonly Fields[], kind: string): readonly unknown[] =>
  lines.filter((line) => line.type === 'span' && line.kind === kind).map(({ startNs, endNs }) => [startNs, endNs]);

describe.each(releasedRuns)('%s', (name) => {
  const read = (): RecordedRun => readRecordedRun(join(releasesFolder, name));
  const isFirst = name.startsWith('6ffe40f');
  /** The first release let top-level code wait during a gap in which it was running. That also changed its task and its events. */
  const isInventedWait = ({ type, reason, source, task }: Fields): boolean =>
    isFirst && type === 'wait' && reason === 'await' && source === null && task === 't0';

  it('has the content that its release exported', () => {
    const [run, released] = [read(), releasedLines(name)];
    const lines = linesOf(traceOf(run));
    const gaps = spansOf(released, isFirst ? 'leftOut' : 'gap');
    const corrected = released.some(isInventedWait) ? ['task', 'wait', 'event'] : [];
    const types = Object.keys(comparedFields).filter((type) => !corrected.includes(type));
    expect(contentOf(lines, types)).toEqual(contentOf(released, types));
    expect(spansOf(lines, 'gap')).toEqual(gaps);
    expect(run.damage).toBeNull();
  });

  it('is exported with every field that its release wrote', () => {
    const byType = (lines: readonly Fields[]): object => Object.groupBy(lines, ({ type }) => String(type));
    const released = releasedLines(name).filter((line) => !isInventedWait(line));
    const missing = missingFields(byType(released), byType(linesOf(traceOf(read()))));
    // Named fields have replaced these three.
    expect(missing.filter((path) => !/^\.observation\[\]\.(?:object|value|name)$/.test(path))).toEqual([]);
  });

  it('has the totals that its release printed', () => {
    const info = releasedInfo(name);
    const { totals, format } = loadTotals(join(releasesFolder, name), totalsOfTrace);
    const { waits: _, events: __, ...counts } = summarize(totals).counts;
    expect(info).toMatchObject({ format, counts, runId: totals.header.runId });
    expect(totals.header.dropped).toBe(info.dropped);
    expect(totals.threads.map(({ writeMode }) => writeMode)).toEqual(totals.threads.map(() => 'mapped'));
  });

  it('stays the same when it is packed in the current layout', () => {
    const packed = readRun(Buffer.concat([...packRun(read())]));
    const [before, after] = [traceOf(read()), traceOf(packed)];
    expect(packed.manifest.convertedFrom).toBeUndefined();
    expect(linesOf(after).slice(1)).toEqual(linesOf(before).slice(1));
    expect({ ...after.header, unrecorded: undefined }).toEqual({ ...before.header, unrecorded: undefined });
  });
});

describe('a run of the first layout', () => {
  const bytes = readFileSync(join(firstRelease, 'full.ctrace'));

  it.each([
    ['paused.ctrace', 'paused'],
    ['rate.ctrace', 'rate'],
    ['limit.ctrace', 'expired'],
    ['keep.ctrace', 'expired'],
    ['folder', 'rate'],
  ])('has the right reason for the gaps of %s', (name, reason) => {
    expect(new Set(traceOf(firstRun(name)).threads[0]!.gaps.map((gap) => gap.reason))).toEqual(new Set([reason]));
  });

  it('is converted without changing the bytes of its file', () => {
    const stored = Buffer.of(op.gapStart, 5, 3);
    expect([...firstLayout.convertRecords(stored)]).toEqual([op.gapStart, 5, codeOf(gapReasons, 'rate')]);
    expect([...stored]).toEqual([op.gapStart, 5, 3]);
  });

  it('counts as level watch for the rules if it was recorded at level light', () => {
    expect(traceOf(firstRun('light.ctrace')).header.level).toBe('watch');
  });

  it('has a finding for a call that never settled', () => {
    expect(collectFindings(traceOf(firstRun('full.ctrace'))).map(({ rule }) => rule)).toContain('never-settled');
  });

  it('distinguishes a thread that called process.exit from one that ran out of work', () => {
    const isFinished = (name: string): boolean => traceOf(firstRun(name)).threads[0]!.isFinished;
    expect(['exit.ctrace', 'full.ctrace', 'light.ctrace'].map(isFinished)).toEqual([false, true, true]);
  });

  it('is checked with a note on what its release did not record', () => {
    const { trace } = loadTrace(join(firstRelease, 'exit.ctrace'));
    expect(createCheckReport(trace, null).missing).toEqual([expect.stringContaining('An earlier release')]);
  });

  it('is divided into excerpts at the files of its threads', () => {
    const run = firstRun('keep.ctrace');
    const last = excerptOf(run, divideRun(run, countRecords(run) / 2).at(-1)!);
    expect(countRecords(last)).toBeLessThan(countRecords(run));
    expect(traceOf(last).header).toMatchObject({ hasUnreadRecords: false, ended: { code: 0 } });
  });

  it('is converted when the editor follows its folder', async () => {
    const payloads: Uint8Array[] = [];
    const isThread = (update: RunUpdate): boolean => update.kind === 'frames' && !update.segment.startsWith('0-');
    const { promise, resolve } = Promise.withResolvers<RunUpdate>();
    const stop = tailRun(join(firstRelease, 'folder'), (update) => isThread(update) && resolve(update));
    const update = await promise.finally(stop);
    if (update.kind === 'frames') payloads.push(...update.frames.map(({ payload }) => payload));
    expect(Buffer.concat(payloads)).toEqual(Buffer.concat(firstRun('folder').threads[0]!.frames.map(({ payload }) => payload)));
  });

  it('is readable up to the byte at which it is truncated or changed', () => {
    const whole = countRecords(readRun(bytes));
    for (let at = 1000; at < bytes.length; at += 97) {
      const changed = Uint8Array.from(bytes, (byte, index) => (index === at ? byte ^ 1 : byte));
      const [cut, damaged] = [readRun(bytes.subarray(0, at)), readRun(changed)];
      expect([cut.damage, damaged.damage]).toEqual([expect.stringMatching(/^byte \d+/), expect.stringMatching(/^byte \d+/)]);
      expect(countRecords(damaged)).toBe(countRecords(cut));
    }
    expect(countRecords(readRun(bytes.subarray(0, -1)))).toBe(whole);
  });
});
