// The folder of a run can belong to another user, who must not be able to make a thread write to a file of their choice.

import { execFileSync } from 'node:child_process';
import { closeSync, linkSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { writeManifest } from '../../../src/host/runFolder/runFolder.ts';
import { manifestFileName, noLimits } from '../../../src/model/contract/launch.ts';
import { isRunFolder, SegmentFile } from '../../../src/tracer/recording/segmentFile.ts';
import { SegmentWriter } from '../../../src/tracer/recording/segmentWriter.ts';
import { createWorkerSegment } from '../../../src/tracer/recording/workerSegment.ts';
import { testManifest } from '../../support/recordStream.ts';
import { makeTemporaryFolder } from '../../unit/host/recordedFolder.ts';

const { runId } = testManifest;
const frame = new Uint8Array(16);

function makeRun() {
  const folder = makeTemporaryFolder();
  writeManifest(folder, testManifest);
  const victim = join(makeTemporaryFolder(), 'victim');
  writeFileSync(victim, 'precious');
  const segment = join(folder, `${process.pid}-0-1.segment`);
  const plantLink = (): void => {
    rmSync(segment, { force: true });
    linkSync(victim, segment);
  };
  return { folder, segment, plantLink, isVictimIntact: () => readFileSync(victim, 'utf8') === 'precious' };
}

describe.runIf(process.platform !== 'win32')('a hard link under the name of a segment', () => {
  it('is replaced when the thread creates the segment', () => {
    const { segment, plantLink, isVictimIntact } = makeRun();
    plantLink();
    const file = new SegmentFile(segment, runId);
    expect([file.append(frame), isVictimIntact(), statSync(segment).nlink]).toEqual([true, true, 1]);
    file.close();
  });

  it('is refused when the thread opens the segment again, after the program has closed its descriptor', () => {
    const { segment, plantLink, isVictimIntact } = makeRun();
    const file = new SegmentFile(segment, runId);
    closeSync(file.open());
    expect(file.append(frame)).toBe(true);
    closeSync(file.open());
    plantLink();
    expect([file.append(frame), isVictimIntact()]).toEqual([false, true]);
  });

  it('is refused when the creator of a terminated worker completes the segment', () => {
    const { folder, plantLink, isVictimIntact } = makeRun();
    const shared = createWorkerSegment()!;
    const segments = new SegmentWriter({ folder, runId, pid: process.pid, startNs: 0, threadId: 1 }, noLimits, undefined, shared);
    segments.writeHeader(0, '{}');
    segments.flush();
    plantLink();
    expect(() => shared.complete(folder, 1, 0, 1)).toThrow('was replaced');
    expect(isVictimIntact()).toBe(true);
    segments.end(0, 0);
  });
});

it.runIf(process.platform !== 'win32')('a pipe in place of the manifest does not block a thread', () => {
  const folder = makeTemporaryFolder();
  execFileSync('mkfifo', [join(folder, manifestFileName)]);
  expect(isRunFolder(folder, runId)).toBe(false);
});
