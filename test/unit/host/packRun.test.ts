// Packing a run folder into a trace file, and reading folders and files that are damaged.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { packRun } from '../../../src/host/traces/packRun.ts';
import { readRecordedRun } from '../../../src/host/traces/readRecordedRun.ts';
import { type RecordedRun, readRun } from '../../../src/model/stored/recordedRun.ts';
import { framed, makeTemporaryFolder, manifest, type SegmentToWrite, writeRunFolder } from './recordedFolder.ts';

const payload = fc.uint8Array({ minLength: 1, maxLength: 30 });
const recorded: fc.Arbitrary<SegmentToWrite[]> = fc
  .array(fc.record({ frames: fc.array(payload, { maxLength: 4 }), rest: fc.uint8Array({ maxLength: 7 }) }), { maxLength: 4 })
  .map((segments) => segments.map((segment, index) => ({ ...segment, pid: 100 + index, startNs: index })));

function pack(folder: string): Uint8Array {
  return Buffer.concat([...packRun(readRecordedRun(folder))]);
}

/** By thread: its records. */
function payloadsOf(run: RecordedRun): number[][] {
  return run.threads.map(({ frames }) => frames.flatMap(({ payload }) => [...payload]));
}

describe('packRun', () => {
  it('property: preserves every complete frame, in the order of threads and frames', async () => {
    await fc.assert(
      fc.property(recorded, (segments) => {
        const folder = writeRunFolder(segments);
        const begun = segments.filter(({ frames }) => frames.length > 0);
        for (const run of [readRun(pack(folder)), readRecordedRun(folder)]) {
          expect(run.manifest).toEqual(manifest);
          expect(run.damage).toBeNull();
          expect(payloadsOf(run)).toEqual(begun.map(({ frames }) => frames.flatMap((frame) => [...frame])));
          expect(run.threads.map((thread) => thread.cutBytes)).toEqual(begun.map(({ rest }) => rest!.length));
        }
      }),
      { numRuns: 40 },
    );
  });

  it('orders threads by start time, not by process id', () => {
    const folder = writeRunFolder([
      { pid: 9, startNs: 500, frames: [new Uint8Array([2])] },
      { pid: 70, startNs: 30, frames: [new Uint8Array([1])] },
    ]);
    expect(payloadsOf(readRecordedRun(folder))).toEqual([[1], [2]]);
  });

  it('skips a damaged segment file and reports its name', () => {
    const folder = writeRunFolder([{ pid: 1, startNs: 0, frames: [new Uint8Array([1])] }]);
    writeFileSync(join(folder, '2-0-0.segment'), 'not a segment at all');
    writeFileSync(join(folder, 'notes.txt'), 'hello');
    expect(readRecordedRun(folder).damage).toBe('2-0-0.segment: byte 0: expected "TCSEG", the header of a segment');
    expect(payloadsOf(readRun(pack(folder)))).toEqual([[1]]);
  });
});

describe('readSegment', () => {
  it('does not join the first frames of a thread, so that damage to a small trace leaves some of them', () => {
    const frames = Array.from({ length: 4 }, () => new Uint8Array(60_000).fill(7));
    const run = readRecordedRun(writeRunFolder([{ pid: 1, startNs: 0, frames }]));
    expect(run.threads[0].frames.map(({ records }) => records)).toEqual([60_000, 60_000, 60_000, 60_000]);
  });

  it('joins small frames of later files up to 1 MiB, and keeps a larger one', () => {
    const [large, small] = [3_000_000, 500_000].map((length) => new Uint8Array(length).map((_, index) => index));
    const folder = writeRunFolder([{ pid: 1, startNs: 0, fileIndex: 1, frames: [small, small, small, large, new Uint8Array([8])] }]);
    const { frames } = readRecordedRun(folder).threads[0];
    expect(frames.map(({ records, payload }) => [records, payload.length, payload.at(-1)])).toEqual([
      [1_000_000, 1_000_000, small.at(-1)],
      [500_000, 500_000, small.at(-1)],
      [3_000_000, 3_000_000, large.at(-1)],
      [1, 1, 8],
    ]);
  });
});

describe('a segment in which data follows unused space', () => {
  it('is read up to that space, and the rest counts as lost', () => {
    const unused = new Uint8Array(2_500_000);
    const folder = writeRunFolder([
      { pid: 1, startNs: 0, frames: [new Uint8Array([1])], rest: Buffer.concat([unused, framed(new Uint8Array([2])), unused]) },
      { pid: 2, startNs: 1, frames: [new Uint8Array([3])], rest: unused },
    ]);
    for (const run of [readRun(pack(folder)), readRecordedRun(folder)]) {
      expect(payloadsOf(run)).toEqual([[1], [3]]);
      expect(run.threads.map(({ cutBytes }) => cutBytes)).toEqual([unused.length + framed(new Uint8Array([2])).length, 0]);
    }
  });
});

describe('readRecordedRun', () => {
  it('names the path, and what was expected and found, when the input is not a trace', () => {
    const folder = makeTemporaryFolder();
    const [empty, other] = [join(folder, 'empty.ctrace'), join(folder, 'other.ctrace')];
    writeFileSync(empty, '');
    writeFileSync(other, '{"traceEvents":[]}');
    expect(() => readRecordedRun(empty)).toThrow(`${empty}: byte 0: expected a trace, found an empty file`);
    expect(() => readRecordedRun(other)).toThrow(`${other}: byte 0: expected a trace (43 54 52 41 43 45 0d 0a), found 7b 22 74 72`);
    expect(() => readRecordedRun(folder)).toThrow(`${folder}: expected the folder of a run, found no run.json in it`);
    expect(() => readRecordedRun(join(folder, 'none'))).toThrow(`${join(folder, 'none')}: cannot be read: no such file or folder (ENOENT)`);
  });

  it('rejects a folder of a newer format version', () => {
    const run = writeRunFolder([]);
    writeFileSync(join(run, 'run.json'), JSON.stringify({ ...manifest, version: 9 }));
    expect(() => readRecordedRun(run)).toThrow(`${run}: format 9; this build reads up to 8`);
  });

  it('rejects a manifest with an invalid field', () => {
    const run = writeRunFolder([]);
    writeFileSync(join(run, 'run.json'), JSON.stringify({ ...manifest, command: 'app.ts' }));
    expect(() => readRecordedRun(run)).toThrow('manifest, command: expected a list of texts, found "app.ts"');
  });
});
