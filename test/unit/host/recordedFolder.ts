// Writes run folders for tests: a manifest, and segments with the given frames.

import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { onTestFinished } from 'vitest';
import { writeManifest } from '../../../src/host/runFolder/runFolder.ts';
import { maskingEdition, type RunManifest, segmentFileName } from '../../../src/model/contract/launch.ts';
import { frameHeaderBytes, segmentHeader, writeFrameHeader } from '../../../src/model/stored/segment.ts';

export const manifest: RunManifest = {
  version: 1,
  runId: 'a run',
  startedAt: '2026-11-21T09:00:00.000Z',
  origin: '1000',
  command: ['app.ts', '--fast'],
  cwd: '/home/ada',
  level: 'full',
  masking: maskingEdition,
  machine: { hostname: 'box', platform: 'linux', architecture: 'x64', cpuModel: 'cpu', cpus: 2, memoryBytes: 1e9 },
};

export interface SegmentToWrite {
  readonly pid: number;
  readonly startNs: number;
  readonly fileIndex?: number;
  readonly frames: readonly Uint8Array[];
  /** The first bytes of a frame that its thread did not complete. */
  readonly rest?: Uint8Array;
}

/** Creates a folder that is deleted after the test. */
export function makeTemporaryFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), 'ctrace-tmp-'));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  return folder;
}

/** Writes a run folder and returns its path. The record count of each frame is the length of its payload. */
export function writeRunFolder(segments: readonly SegmentToWrite[]): string {
  const folder = join(makeTemporaryFolder(), 'run');
  mkdirSync(folder);
  writeManifest(folder, manifest);
  for (const segment of segments) {
    const parts = [segmentHeader(), ...segment.frames.map(framed), segment.rest ?? new Uint8Array()];
    writeFileSync(
      join(folder, segmentFileName({ pid: segment.pid, startNs: segment.startNs, threadId: 0, fileIndex: segment.fileIndex ?? 0 })),
      Buffer.concat(parts),
    );
  }
  return folder;
}

export function framed(payload: Uint8Array): Uint8Array {
  const header = new Uint8Array(frameHeaderBytes);
  writeFrameHeader(header, 0, payload.length, payload.length);
  return Buffer.concat([header, payload]);
}
