// Reading the structure of a trace file, and its records only when they are needed.

import { describe, expect, it } from 'vitest';
import { sourceOfBytes } from '../../../src/model/stored/byteSource.ts';
import { chunkHeaderBytes, chunkKinds } from '../../../src/model/stored/container.ts';
import { encodeContainer, endChunk, manifestChunk } from '../../../src/model/stored/encodeContainer.ts';
import { readRun, readRunFrom } from '../../../src/model/stored/recordedRun.ts';
import { testManifest } from '../../support/recordStream.ts';

const frames = [0, 0, 1].map((thread, index) => ({
  kind: chunkKinds.frame,
  thread,
  records: 1000,
  startNs: index * 10,
  payload: new Uint8Array(10_000).fill(index + 1),
}));
const end = endChunk({ threads: 2, frames: 3, cut: [], ended: [{ thread: 1, atNs: 70 }] });
const file = encodeContainer([manifestChunk(testManifest), ...frames, end]);

function fileWithThreads(count: number, bytes: number): Uint8Array {
  const payload = new Uint8Array(bytes);
  const chunks = Array.from({ length: count }, (_, thread) => ({ kind: chunkKinds.frame, thread, records: 0, payload }));
  return encodeContainer([manifestChunk(testManifest), ...chunks]);
}

describe('readRun', () => {
  it('reads no records until they are needed', () => {
    let bytesRead = 0;
    const { read } = sourceOfBytes(file);
    const run = readRunFrom({
      size: file.length,
      read(from, length) {
        bytesRead += length;
        return read(from, length);
      },
    });
    expect(run.threads.map(({ frames: own, endNs }) => [own.map(({ startNs }) => startNs), endNs])).toEqual([
      [[0, 10], undefined],
      [[20], 70],
    ]);
    expect(bytesRead).toBeLessThan(2000);
    expect(run.threads[1].frames[0].payload).toEqual(frames[2].payload);
  });

  it('reports damaged records when they are read, and keeps those of other threads', () => {
    const damaged = file.slice();
    damaged[file.length - end.payload.length - 2 * chunkHeaderBytes - 10_001] ^= 1;
    const run = readRun(damaged);
    expect(run.damage).toBeNull();
    expect(() => run.threads[0].frames[1].payload).toThrow(/^byte \d+: expected a chunk with checksum/);
    expect(run.damage).toMatch(/^byte \d+: expected a chunk with checksum/);
    expect(run.threads[1].frames[0].payload).toEqual(frames[2].payload);
  });

  it.each([1e300, -1, Number.NaN])('rejects a run that ended at the time %s', (atNs) => {
    const manifest = { ...testManifest, ended: { atNs, code: 0, signal: null } };
    expect(() => readRun(encodeContainer([manifestChunk(manifest), end]))).toThrow(/^manifest, atNs: expected a /);
  });

  it.each([
    [1001, 0, 1000],
    [10_001, 900, 10_000],
    [65_537, 1000, 65_536],
  ])('rejects %i threads of %i bytes, which would need much memory', (count, bytes, max) => {
    expect(() => readRun(fileWithThreads(count, bytes))).toThrow(
      expect.objectContaining({ code: 'TRACE_TOO_MANY_THREADS', message: expect.stringContaining(`more than ${max} threads`) }),
    );
  });

  it.each([
    [10_000, 300],
    [12_000, 1000],
  ])('accepts %i threads of %i bytes', (count, bytes) => {
    expect(readRun(fileWithThreads(count, bytes)).threads.length).toBe(count);
  });

  it('ignores sizes and times at the end of a file that are not numbers', () => {
    const json = JSON.stringify({ cut: [{ thread: 0, bytes: 'many' }], ended: [{ thread: 0, atNs: -1 }] });
    const invalidEnd = { ...end, payload: new TextEncoder().encode(json) };
    const run = readRun(encodeContainer([manifestChunk(testManifest), ...frames, invalidEnd]));
    expect(run.threads[0]).toMatchObject({ cutBytes: 0, endNs: undefined });
  });
});
