// A reader that follows a segment as fast as it can gets the same bytes as one that reads the finished file.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import { describe, expect, it, onTestFinished } from 'vitest';
import { listSegments, writeManifest } from '../../../src/host/runFolder/runFolder.ts';
import { SegmentTail } from '../../../src/host/runFolder/segmentTail.ts';
import { byEffort } from '../../support/thorough.ts';
import { manifest } from '../../unit/host/recordedFolder.ts';
import { makeFolder, programs } from '../support/runs.ts';

const records = byEffort(500_000, 50_000_000);

function contentOf(frames: readonly { payload: Uint8Array; records: number }[]) {
  const bytes = Buffer.concat(frames.map(({ payload }) => payload));
  return { records: frames.reduce((sum, frame) => sum + frame.records, 0), length: bytes.length, bytes };
}

function readRest(tail: SegmentTail) {
  const { frames } = tail.read(Infinity);
  tail.close();
  return frames;
}

describe.each(['mapped', 'buffered'])('a segment that is %s', (mode) => {
  it('is read live without a lost, repeated or broken record', async () => {
    const folder = makeFolder();
    onTestFinished(() => rmSync(folder, { recursive: true }));
    writeManifest(folder, manifest);
    const args = [join(programs, 'steadyWriter.mjs'), folder, manifest.runId, mode, String(records)];
    const writer = spawn(process.execPath, args, { stdio: ['pipe', 'pipe', 'inherit'] });
    await once(writer.stdout, 'data');
    const files = new Map();
    const follow = (reads: number) => {
      for (const { path } of listSegments(folder)) if (!files.has(path)) files.set(path, { tail: new SegmentTail(path), parts: [] });
      const { tail, parts } = [...files.values()].at(-1);
      for (let read = 0; read < reads; read++) for (const part of tail.read(Infinity).frames) parts.push(part);
    };
    writer.stdin.end();
    for (; writer.exitCode === null; await setImmediate()) follow(200);
    follow(0);
    const { bytes, ...counts } = contentOf([...files.values()].flatMap(({ tail, parts }) => parts.concat(readRest(tail))));
    const { bytes: expected, ...expectedCounts } = contentOf([...files.keys()].flatMap((path) => readRest(new SegmentTail(path))));
    expect(counts).toEqual(expectedCounts);
    expect(counts.records).toBeGreaterThan(records);
    expect(bytes.equals(expected)).toBe(true);
  });
});
