// Loading a large trace: the first part, then everything; of a long run, one excerpt at a time.

import { describe, expect, it } from 'vitest';
import { defaultRowOptions } from '../../../src/layout/rows.ts';
import type { RecordedRun, RecordedThread } from '../../../src/model/recordedRun.ts';
import { openRun } from '../../../src/viewmodel/openRun.ts';
import { recordedBytes, site, testManifest } from '../../support/recordStream.ts';

const pause = (): Promise<void> => new Promise((resolve) => setTimeout(resolve));

/** A recording in which each frame contains a thousand calls of `f`, with two records per call. */
function longRun(frameCount: number): RecordedRun {
  const ends: number[] = [];
  const bytes = recordedBytes({}, (records) => {
    records.sourceFile('/app/app.ts', [site('async function', 'f', 1)]);
    for (let call = 0; call < frameCount * 1_000; call++) {
      records.enter(call * 10, 1);
      records.exit(call * 10 + 5, call + 2);
      if (call % 1_000 === 999) ends.push(records.output.payload.length);
    }
  });
  const frames = ends.map((end, at) => ({ records: 2_000, payload: bytes.slice(at === 0 ? 0 : ends[at - 1], end) }));
  return { manifest: testManifest, threads: [{ frames, cutBytes: 0 }], damage: null };
}

/** A run in which one worker runs after the other, 100 ns each. */
function runOfWorkers(count: number): RecordedRun {
  const threads = Array.from({ length: count }, (_, index): RecordedThread => {
    const startNs = index * 100;
    const payload = recordedBytes({ threadId: index, startNs }, (records) => {
      records.sourceFile('/app/app.ts', [site('async function', 'f', 1)]);
      records.enter(startNs + 10, 1);
      records.exit(startNs + 20, 2);
      records.end(startNs + 99, 0, 0);
    });
    return { frames: [{ records: 10, payload, startNs }], cutBytes: 0, endNs: startNs + 99 };
  });
  return { manifest: { ...testManifest, ended: { atNs: count * 100, code: 0, signal: null } }, threads, damage: null };
}

describe('openRun', () => {
  it('returns data of the first part of a large recording, then of all of it', async () => {
    const source = openRun(longRun(120), pause)();
    const firstPart = await source.overview();
    expect(firstPart.isPartial).toBe(true);
    expect(firstPart.counts.tasks).toBeLessThan(40_000);
    expect(await source.whenComplete()).toBe(true);
    expect(await source.overview()).toMatchObject({ isPartial: false, counts: { tasks: 120_001 } });
  });

  it('gives the rows of the first part and of the whole recording different generations', async () => {
    const source = openRun(longRun(120), pause)();
    const before = await source.rows(defaultRowOptions);
    await source.whenComplete();
    expect((await source.rows(defaultRowOptions)).generation).toBeGreaterThan(before.generation);
  });

  it('opens a small recording in one step', async () => {
    const source = openRun(longRun(3), pause)();
    expect(await source.whenComplete()).toBe(false);
    expect(await source.overview()).toMatchObject({ isPartial: false, counts: { tasks: 3_001 } });
  });

  it('opens a large recording of thousands of threads in one step, instead of indexing all threads twice', async () => {
    const run = runOfWorkers(3000);
    const source = openRun({ ...run, threads: [...run.threads, ...longRun(120).threads] }, pause)();
    expect(await source.overview()).toMatchObject({ isPartial: false });
  });

  it('shows the end of a long run, and loads another excerpt on request', async () => {
    const source = openRun(runOfWorkers(6), pause, 25)();
    const end = await source.overview();
    expect(end).toMatchObject({ durationNs: 600, excerpt: { fromNs: 399, toNs: 600, runNs: 600 }, counts: { threads: 2 } });
    expect(await source.load(450)).toBeNull();
    const { rows } = await source.rows(defaultRowOptions);
    const process = rows.find(({ kind }) => kind === 'process')!.lane;
    await source.rows({ ...defaultRowOptions, toggled: [process] });
    expect(await source.load(50)).toEqual({ ...defaultRowOptions, toggled: [process] });
    expect(await source.overview()).toMatchObject({ durationNs: 199, ended: null, excerpt: { fromNs: 0, toNs: 199, runNs: 600 } });
  });
});
