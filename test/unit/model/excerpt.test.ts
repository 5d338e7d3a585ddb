// Dividing a long run into time ranges, and selecting the sections of a range.

import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { countRecords, type RecordedRun, type RecordedThread } from '../../../src/model/stored/recordedRun.ts';
import type { Frame } from '../../../src/model/stored/segment.ts';
import { divideRun, endWithAtLeast, excerptOf } from '../../../src/model/trace/excerpt.ts';
import { testManifest } from '../../support/recordStream.ts';

/** A thread with sections of ten records each, in two frames, that start at these times. */
function threadOf(starts: readonly number[], endNs?: number): RecordedThread {
  const half = { records: 5, payload: new Uint8Array(5) };
  return { frames: starts.flatMap((startNs): Frame[] => [{ ...half, startNs }, { ...half }]), cutBytes: 0, endNs };
}

function runOf(threads: readonly RecordedThread[], atNs = 100): RecordedRun {
  return { manifest: { ...testManifest, ended: { atNs, code: 0, signal: null } }, threads, damage: null };
}

/** The start times of the sections of each thread. */
function startsIn({ threads }: RecordedRun): readonly (readonly number[])[] {
  return threads.map(({ frames }) => frames.flatMap(({ startNs }) => startNs ?? []));
}

describe('divideRun', () => {
  it('returns one range for a run that is short enough', () => {
    expect(divideRun(runOf([threadOf([0, 10]), threadOf([5])]), 30)).toEqual([{ fromNs: 0, toNs: Infinity }]);
  });

  it('divides a long run from its end on, at the starts of sections', () => {
    expect(divideRun(runOf([threadOf([0, 10, 20, 30, 40])]), 25)).toEqual([
      { fromNs: 0, toNs: 10 },
      { fromNs: 10, toNs: 30 },
      { fromNs: 30, toNs: Infinity },
    ]);
  });

  it('ends with the last section of a thread that ended earlier, even if this section exceeds the limit', () => {
    expect(divideRun(runOf([threadOf([0, 10], 50)]), 9)).toEqual([
      { fromNs: 0, toNs: 10 },
      { fromNs: 10, toNs: Infinity },
    ]);
  });

  it('property: the excerpts of consecutive ranges contain every section, and exceed the limit only by sections that span a range', async () => {
    const starts = fc.uniqueArray(fc.nat(99), { minLength: 1, maxLength: 12 }).map((list) => list.toSorted((a, b) => a - b));
    const thread = fc.tuple(starts, fc.boolean()).map(([list, isClosed]) => threadOf(list, isClosed ? list.at(-1)! + 1 : undefined));
    await fc.assert(
      fc.property(fc.array(thread, { minLength: 1, maxLength: 5 }), fc.integer({ min: 10, max: 100 }), (threads, maxRecords) => {
        const run = runOf(threads);
        const ranges = divideRun(run, maxRecords);
        expect(ranges.map(({ fromNs }) => fromNs)).toEqual([0, ...ranges.slice(0, -1).map(({ toNs }) => toNs)]);
        const excerpts = ranges.map((range) => excerptOf(run, range));
        expect(new Set(excerpts.flatMap((excerpt) => startsIn(excerpt).flat()))).toEqual(new Set(startsIn(run).flat()));
        for (const excerpt of excerpts) expect(countRecords(excerpt)).toBeLessThanOrEqual(maxRecords + threads.length * 10);
      }),
    );
  });
});

describe('excerptOf', () => {
  const run = runOf([threadOf([0, 40, 60]), threadOf([5], 20), threadOf([45, 70])]);

  it('contains the sections that overlap the range, without threads that have none', () => {
    expect(startsIn(excerptOf(run, { fromNs: 30, toNs: 50 }))).toEqual([[0, 40], [45]]);
  });

  it('has the exit status only if it contains the end of the run', () => {
    expect(excerptOf(run, { fromNs: 30, toNs: 50 }).manifest).toMatchObject({ excerpt: { fromNs: 30, toNs: 50, runNs: 100 } });
    expect(excerptOf(run, { fromNs: 30, toNs: 50 }).manifest.ended).toBeUndefined();
    expect(excerptOf(run, { fromNs: 50, toNs: Infinity }).manifest).toMatchObject({ ended: { code: 0 }, excerpt: { toNs: 100 } });
  });
});

it('the end with at least 20 records covers their whole time, also if a section of another thread has only just ended', () => {
  const run = runOf([threadOf([0, 30, 60, 90]), threadOf([0], 98)]);
  expect(endWithAtLeast(run, 20).manifest.excerpt).toMatchObject({ fromNs: 60, toNs: 100 });
  expect(endWithAtLeast(run, 51)).toBe(run);
});
