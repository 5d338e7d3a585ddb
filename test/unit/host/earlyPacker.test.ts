// A run that was packed while its program ran reads like one that was packed at its end.

import { existsSync, readdirSync, readFileSync, renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { writeManifest } from '../../../src/host/runFolder/runFolder.ts';
import { EarlyPacker } from '../../../src/host/traces/earlyPacker.ts';
import { readRunFolder } from '../../../src/host/traces/readRecordedRun.ts';
import { type RecordedRun, readRun } from '../../../src/model/stored/recordedRun.ts';
import { manifest, type SegmentToWrite, writeRunFolder } from './recordedFolder.ts';

const ended = { atNs: 5, code: 3, signal: null };

/** Each file has its own bytes. */
function filesOf(pid: number, from: number, to: number, bytes = 20): SegmentToWrite[] {
  return Array.from({ length: to - from }, (_, at) => ({
    pid,
    startNs: pid,
    fileIndex: from + at,
    frames: [new Uint8Array(bytes).fill(pid), new Uint8Array(bytes).fill(100 + from + at)],
  }));
}

function addFiles(folder: string, files: readonly SegmentToWrite[]): void {
  const other = writeRunFolder(files);
  for (const name of readdirSync(other)) renameSync(join(other, name), join(folder, name));
}

/** The first process waits, and the second has written ten files. */
function startRun(): { folder: string; packer: EarlyPacker } {
  const folder = writeRunFolder([...filesOf(1, 0, 1), ...filesOf(2, 0, 10)]);
  const packer = new EarlyPacker(folder, manifest);
  expect(packer.advance(Infinity)).toBe(false);
  return { folder, packer };
}

function contentOf({ manifest, threads, damage }: RecordedRun): unknown {
  const own = threads.map(({ frames, cutBytes }) => [cutBytes, frames.map(({ payload, startNs }) => [startNs, [...payload]])]);
  return [manifest, own, damage];
}

const partsIn = (folder: string): readonly string[] => readdirSync(folder).filter((name) => name.includes('.ctrace-tmp-'));

it('leaves only the open files to the end, and keeps the order of the threads and the last manifest', () => {
  const { folder, packer } = startRun();
  addFiles(folder, [...filesOf(1, 1, 3), ...filesOf(2, 9, 12, 30), { ...filesOf(3, 0, 1)[0], rest: Uint8Array.of(1, 2) }]);
  packer.advance(Infinity);
  writeManifest(folder, { ...manifest, ended });
  let late = 0;
  const [run, path] = [readRunFolder(folder, undefined, packer.finalSegments), `${folder}.ctrace`];
  expect(packer.finalSegments.size).toBe(11);
  expect(
    packer.finish(
      run,
      () => path,
      () => late++,
    ),
  ).toBe(path);
  expect(contentOf(readRun(readFileSync(path)))).toEqual(contentOf(readRunFolder(folder)));
  // One for the last file of each long thread, and the two first frames of the short one.
  expect(late).toBe(4);
});

it('packs nothing of a short run, and says that more is waiting when its time is up', () => {
  const folder = writeRunFolder(filesOf(1, 0, 8));
  const packer = new EarlyPacker(folder, manifest);
  expect([packer.advance(Infinity), partsIn(folder)]).toEqual([false, []]);
  addFiles(folder, filesOf(1, 8, 9));
  expect(packer.advance(-1)).toBe(true);
});

it.each([
  ['a limit has deleted a packed file', (folder: string) => rmSync(join(folder, '2-2-0.segment'))],
  ['a packed file has grown', (folder: string) => addFiles(folder, filesOf(2, 8, 9, 30))],
])('gives up and frees its space if %s', (_, change) => {
  const { folder, packer } = startRun();
  expect(partsIn(folder)).toHaveLength(1);
  change(folder);
  expect(packer.finish(readRunFolder(folder, undefined, packer.finalSegments), () => `${folder}.ctrace`)).toBeNull();
  expect([partsIn(folder), existsSync(`${folder}.ctrace`)]).toEqual([[], false]);
});
