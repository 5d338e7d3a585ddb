// The states in which a reader can meet the header of a frame that is being written.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { SegmentTail } from '../../../src/host/runFolder/segmentTail.ts';
import { readSettled } from '../../../src/host/runFolder/settledHeader.ts';
import { openFrame, readFrameHeader, segmentHeader, writeFrameHeader } from '../../../src/model/stored/segment.ts';
import { makeTemporaryFolder } from './recordedFolder.ts';

it('returns a record whose count was stored before its length', () => {
  const path = join(makeTemporaryFolder(), 'segment');
  const file = Buffer.concat([segmentHeader(), Buffer.alloc(8), Buffer.from([1, 2, 3, 4]), Buffer.alloc(64)]);
  writeFileSync(path, file);
  const tail = new SegmentTail(path);
  onTestFinished(() => tail.close());
  const parts = [
    [1, 2],
    [2, 2],
    [4, 3],
  ].flatMap(([bytes, records]) => {
    writeFrameHeader(file, 8, bytes, openFrame | records);
    writeFileSync(path, file, { flag: 'r+' });
    return tail.read(Infinity).frames;
  });
  expect(parts.flatMap(({ payload }) => [...payload])).toEqual([1, 2, 3, 4]);
  expect(parts.reduce((sum, { records }) => sum + records, 0)).toBe(3);
});

it('does not believe a read that mixes an old length with the mark of a closed frame', () => {
  const lengths = [255, 260, 260];
  const bytes = readSettled((into) => {
    writeFrameHeader(into, 0, lengths.shift()!, 70);
    return into.length;
  });
  expect(readFrameHeader(bytes, 0)).toEqual({ payloadBytes: 260, records: 70, isOpen: false });
});
