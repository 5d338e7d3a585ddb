// Loading a large trace: the first part, then everything; of a long run, one excerpt at a time.

import { describe, expect, it } from 'vitest';
import { defaultRowOptions } from '../../../src/layout/rows.ts';
import { markCode } from '../../../src/model/codes.ts';
import { openRun } from '../../../src/viewmodel/openRun.ts';
import { longRun, runOfWorkers } from '../../support/generatedRuns.ts';
import { recordedBytes, site } from '../../support/recordStream.ts';

const pause = (): Promise<void> => new Promise((resolve) => setTimeout(resolve));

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

  it('answers other requests while it analyzes a large recording @variant', async () => {
    const source = openRun(longRun(120), pause)();
    await source.whenComplete();
    const story = source.runStory();
    await pause();
    expect(await Promise.race([story, source.detail({ kind: 'task', index: 1 })])).toHaveProperty('facts');
    expect(await story).toHaveProperty('headline');
  });

  it('has the findings of a large recording before its critical path @variant', async () => {
    const payload = recordedBytes({ threadId: 1 }, (records) => {
      records.mark(20, markCode.uncaughtException, 'Error: disk full');
      records.end(30, 1, 0);
    });
    const run = longRun(120);
    const source = openRun({ ...run, threads: [...run.threads, { frames: [{ records: 6, payload }], cutBytes: 0 }] }, pause)();
    const early = await source.earlyStory();
    expect(early).toMatchObject({ path: [], isFinal: false, findings: (await source.runStory()).findings });
  });

  it('says how busy a thread was only when the whole recording is loaded', async () => {
    const source = openRun(longRun(120), pause)();
    const busy = async () => (await source.rows(defaultRowOptions)).rows.find(({ kind }) => kind === 'thread')?.facts;
    expect(await busy()).toBe('…');
    await source.whenComplete();
    expect(await busy()).toContain('%');
  });

  it('draws a wait and a thread that are open in the first part only as far as that part goes', async () => {
    const payload = recordedBytes({ threadId: 1 }, (records) => {
      records.sourceFile('/app/app.ts', [site('async function', 'g', 1), site('await', '', 2)]);
      records.enter(10, 1);
      records.suspend(20, 2, 2, 0);
      records.enter(30, 1);
    });
    const run = longRun(101);
    const threads = [...run.threads, { frames: [{ records: 1000, payload }], cutBytes: 0 }];
    const manifest = { ...run.manifest, ended: { atNs: 1e6, code: 0, signal: null } };
    const source = openRun({ ...run, manifest, threads }, () => new Promise(() => undefined))();
    const { waits, threads: strips } = await source.tile({ fromNs: 0, toNs: 1e6, firstRow: 0, endRow: 99, nsPerPixel: 5 });
    expect(Math.max(...strips.flatMap(({ lives }) => lives.map(({ to }) => to)))).toBeLessThan(1e5);
    // The other thread has been read further.
    expect(strips.at(-1)?.lives.map(({ to }) => to)).toEqual([30]);
    expect([...waits.to].map((ns) => ns < 1e5)).toEqual([true]);
  });

  it('reads the first part while a view is on its way, and the rest only when it has come', async () => {
    const run = longRun(101);
    let reads = 0;
    const frames = run.threads[0].frames.map(({ records, payload }) => ({
      records,
      get payload() {
        reads++;
        return payload;
      },
    }));
    const open = openRun({ ...run, threads: [{ frames, cutBytes: 0 }] }, pause);
    for (let turn = 0; turn < 3; turn++) await pause();
    const readsBefore = reads;
    const source = open();
    expect([(await source.overview()).isPartial, readsBefore, reads]).toEqual([true, 8, 8]);
    await source.whenComplete();
    expect((await source.overview()).counts.tasks).toBe(101_001);
  });

  it('opens a small recording in one step', async () => {
    const source = openRun(longRun(3), pause)();
    expect(await source.whenComplete()).toBe(false);
    expect(await source.overview()).toMatchObject({ isPartial: false, counts: { tasks: 3_001 } });
  });

  it('opens a large recording of thousands of threads in one step, instead of indexing all threads twice @variant', async () => {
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
    const { key } = rows.findLast(({ collapsible }) => collapsible)!;
    await source.rows({ ...defaultRowOptions, toggled: [key], pinned: [key] });
    expect(await source.load(50)).toEqual({ ...defaultRowOptions, toggled: [key], pinned: [key] });
    expect(await source.overview()).toMatchObject({ durationNs: 199, ended: null, excerpt: { fromNs: 0, toNs: 199, runNs: 600 } });
  });
});
