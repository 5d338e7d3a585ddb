// The recording policy: pausing and the size of files.

import { existsSync, mkdirSync, mkdtempSync, renameSync, rmSync, symlinkSync, unlinkSync, utimesSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { deleteExpired, measureSegments } from '../../../src/host/launch/runMonitor.ts';
import { pauseRecording, resumeRecording } from '../../../src/host/runFolder/pauseAndResume.ts';
import { noLimits, parseSegmentFileName, segmentFileName } from '../../../src/model/contract/launch.ts';
import { RecordingPolicy } from '../../../src/tracer/recording/recordingPolicy.ts';

const second = 1e9;

it('recording stays paused while the folder of the run can not be read', () => {
  const parent = mkdtempSync(join(tmpdir(), 'ctrace-tmp-'));
  onTestFinished(() => rmSync(parent, { recursive: true }));
  const folder = join(parent, 'run');
  const moved = join(parent, 'moved');
  // A link to itself can't be read, not even by root.
  const hideFolder = (): void => {
    renameSync(folder, moved);
    symlinkSync(folder, folder);
  };
  const restoreFolder = (): void => {
    unlinkSync(folder);
    renameSync(moved, folder);
  };
  mkdirSync(folder);
  const policy = new RecordingPolicy(folder, noLimits);
  pauseRecording(folder);
  expect(policy.gapReason(0, 0)).toBe('paused');
  hideFolder();
  expect(policy.gapReason(second, 0)).toBe('paused');
  restoreFolder();
  expect(policy.gapReason(2 * second, 0)).toBe('paused');
  resumeRecording(folder);
  expect(policy.gapReason(3 * second, 0)).toBeNull();
});

it('a file with many definitions is rotated long before it has the size limit of the run', () => {
  const policy = new RecordingPolicy(join(import.meta.dirname, 'missing'), { ...noLimits, bytes: 1e6 });
  policy.onRotate(180_000);
  expect([200_000, 400_000].map((bytes) => policy.shouldRotate(0, 0, bytes))).toEqual([false, true]);
});

describe.each([
  ['a thread', (folder, limits) => new RecordingPolicy(folder, limits).onRotate(0)],
  ['the launcher', (folder, limits) => deleteExpired(measureSegments(folder), limits, undefined, () => false)],
])('%s', (_, expire) => {
  it.each([
    ['keeps the records of a trigger until its trace is saved', '{}', 10, true],
    ['deletes the records of a trigger that has saved its trace', '', 10, false],
    ['deletes the records of a trigger that nobody saves', '{}', 600, false],
  ])('%s', (_, report, ageSeconds, isKept) => {
    const folder = mkdtempSync(join(tmpdir(), 'ctrace-tmp-'));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    const then = Date.now() / 1000 - ageSeconds;
    for (const name of ['error.trigger', '7-0-0.segment']) {
      writeFileSync(join(folder, name), report);
      utimesSync(join(folder, name), then, then);
    }
    writeFileSync(join(folder, segmentFileName({ ...parseSegmentFileName('7-0-0.segment'), fileIndex: 1 })), '');
    expire(folder, { ...noLimits, keepNs: 2 * second });
    expect(existsSync(join(folder, '7-0-0.segment'))).toBe(isKept);
  });
});
