// Recording on a full disk, which is simulated: the trace counts every record that could not be written.

import { ftruncateSync, mkdtempSync, rmSync, writeSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { describe, expect, it, onTestFinished } from 'vitest';
import { writeManifest } from '../../../src/host/runFolder/runFolder.ts';
import { readRecordedRun } from '../../../src/host/traces/readRecordedRun.ts';
import { noLimits } from '../../../src/model/contract/launch.ts';
import type { Trace } from '../../../src/model/trace/trace.ts';
import { codeOf, eventKinds } from '../../../src/model/vocabulary.ts';
import { replay } from '../../../src/replay/replay.ts';
import type * as SegmentWriterModule from '../../../src/tracer/recording/segmentWriter.ts';
import { testManifest } from '../../support/recordStream.ts';
import { byEffort } from '../../support/thorough.ts';
import { importWithFs } from './importWithFs.ts';

/** Free bytes on the disk. */
const disk = { free: 0, hasSize: false };
const allocated = new Map<number, number>();

const simulatedFs = {
  statfsSync: () => ({ blocks: disk.hasSize ? 1e9 : 0, bavail: disk.free, bsize: 1 }),
  writeSync(file: number, bytes: Uint8Array, offset: number, length: number, position: number) {
    const used = allocated.get(file) ?? 0;
    const possible = Math.min(length, used + disk.free - position);
    if (possible <= 0) throw Object.assign(new Error('no space'), { code: 'ENOSPC' });
    const grown = Math.max(0, position + possible - used);
    disk.free -= grown;
    allocated.set(file, used + grown);
    return writeSync(file, bytes, offset, possible, position);
  },
  ftruncateSync(file: number, length: number) {
    const used = allocated.get(file) ?? 0;
    disk.free += Math.max(0, used - length);
    allocated.set(file, Math.min(used, length));
    ftruncateSync(file, length);
  },
};
const { SegmentWriter } = await importWithFs<typeof SegmentWriterModule>('src/tracer/recording/segmentWriter.ts', simulatedFs);

/** Writes marks, 10 µs apart. */
class Thread {
  readonly #segments: SegmentWriterModule.SegmentWriter;
  #timeNs = 0;
  marks = 0;

  constructor(folder: string) {
    this.#segments = new SegmentWriter({ folder, runId: testManifest.runId, pid: 1, startNs: 0, threadId: 0 }, noLimits);
    this.#segments.writeHeader(0, JSON.stringify({ pid: 1, threadId: 0, name: 'app.ts', bufferBytes: 65_536 }));
    this.#segments.flush();
  }

  write(marks: number): void {
    const { writer } = this.#segments;
    for (let mark = 0; mark < marks; mark++) {
      this.#timeNs += 10_000;
      this.#segments.applyPolicy(this.#timeNs);
      if (writer.output.length + 30 > writer.output.limit) this.#segments.makeRoom(30, this.#timeNs);
      writer.mark(this.#timeNs, 0, 'x');
    }
    this.marks += marks;
  }

  end(): void {
    this.#segments.end(this.#timeNs, 0);
  }
}

function readTrace(folder: string): Trace {
  writeManifest(folder, testManifest);
  const { manifest, threads, damage } = readRecordedRun(folder);
  expect(damage).toBeNull();
  return replay(manifest, threads);
}

function marksIn({ events }: Trace): number {
  return [...events.kind].filter((kind) => kind === codeOf(eventKinds, 'mark')).length;
}

/** Records on a disk with `size` free bytes, and reads the trace. After each phase, `freed` bytes are freed. */
function record(size: number, phases: readonly { readonly marks: number; readonly freed: number }[], ends: boolean): [number, Trace] {
  const folder = mkdtempSync(join(tmpdir(), 'ctrace-tmp-'));
  try {
    writeManifest(folder, testManifest);
    disk.free = size;
    allocated.clear();
    const thread = new Thread(folder);
    for (const { marks, freed } of phases) {
      thread.write(marks);
      disk.free += freed;
    }
    if (ends) thread.end();
    return [thread.marks, readTrace(folder)];
  } finally {
    rmSync(folder, { recursive: true });
  }
}

const anySize = fc.integer({ min: 10_000, max: 400_000 });
const anyPhases = fc.array(fc.record({ marks: fc.integer({ min: 1, max: 100_000 }), freed: fc.integer({ min: 0, max: 600_000 }) }), {
  minLength: 1,
  maxLength: 4,
});

it('a thread stops before it has taken a quarter of the free space, and says so', () => {
  disk.hasSize = true;
  onTestFinished(() => {
    disk.hasSize = false;
  });
  const [marks, trace] = record(2e6, [{ marks: 300_000, freed: 0 }], true);
  expect(disk.free).toBeGreaterThan(1.5e6);
  expect(disk.free).toBeLessThan(1.8e6);
  expect(marksIn(trace) + trace.header.lost).toBe(marks);
  expect(trace.header.gaps).toEqual([expect.stringContaining('the disk had too little free space')]);
});

describe('a thread that records while the disk is full', () => {
  it('property: counts the lost records, also if there is space again in between @variant', async () => {
    await fc.assert(
      fc.property(anySize, anyPhases, (size, phases) => {
        const [marks, trace] = record(size, phases, true);
        expect(marksIn(trace) + trace.header.lost).toBe(marks);
      }),
      { numRuns: byEffort(5, 10) },
    );
  });

  it('property: limits the number of lost records if it is killed @variant', async () => {
    await fc.assert(
      fc.property(anySize, anyPhases, (size, phases) => {
        const [marks, trace] = record(size, phases, false);
        const lost = marks - marksIn(trace);
        expect(trace.header.lost).toBeLessThanOrEqual(lost);
        expect(trace.header.lostAtMost).toBeGreaterThanOrEqual(lost);
      }),
      { numRuns: byEffort(5, 10) },
    );
  });

  it('says that the disk was full', () => {
    const [marks, { header }] = record(100_000, [{ marks: 300_000, freed: 0 }], true);
    expect(header.gaps).toEqual([
      expect.stringMatching(new RegExp(`: ${header.lost} records between .* were lost because the disk had too little free space\\.$`)),
    ]);
    expect(header.lost).toBeGreaterThan(marks * 0.8);
  });
});
