// Counting recorded events from frame headers, without reading the records.

import { appendFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { RecordCount } from '../../../src/host/runFolder/countRecords.ts';
import { listSegments, removeRunFolder } from '../../../src/host/runFolder/runFolder.ts';
import { openFrame, segmentHeader, writeFrameHeader } from '../../../src/model/stored/segment.ts';
import { framed, writeRunFolder } from './recordedFolder.ts';

const payload = fc.uint8Array({ minLength: 1, maxLength: 30 });
const segments = fc
  .array(fc.record({ frames: fc.array(payload, { maxLength: 4 }), rest: fc.uint8Array({ maxLength: 7 }) }), { maxLength: 3 })
  .map((list) => list.map((segment, index) => ({ ...segment, pid: 100 + index, startNs: index })));

describe('RecordCount', () => {
  it('property: counts the records of all complete frames', async () => {
    await fc.assert(
      fc.property(segments, (list) => {
        const folder = writeRunFolder(list);
        const expected = list.reduce((sum, { frames }) => sum + frames.reduce((own, frame) => own + frame.length, 0), 0);
        expect(new RecordCount(folder).read()).toBe(expected);
      }),
      { numRuns: 30 },
    );
  });

  it('counts appended frames once they are complete', () => {
    const folder = writeRunFolder([{ pid: 1, startNs: 0, frames: [new Uint8Array(3)] }]);
    const count = new RecordCount(folder);
    expect(count.read()).toBe(3);
    const [segment] = listSegments(folder);
    const next = framed(new Uint8Array(5));
    appendFileSync(segment.path, next.subarray(0, 9));
    expect(count.read()).toBe(3);
    appendFileSync(segment.path, next.subarray(9));
    expect(count.read()).toBe(8);
    expect(count.read()).toBe(8);
  });

  it('counts the records of a frame that is still open, and only the used part of a preallocated file', () => {
    const folder = writeRunFolder([{ pid: 7, startNs: 100, frames: [Uint8Array.of(1, 2), Uint8Array.of(3)] }]);
    const recorded = new RecordCount(folder);
    expect(recorded.readSize()).toEqual({ threads: 1, records: 3, bytes: 8 + 10 + 9 });
    const file = Buffer.alloc(4096);
    file.set(Buffer.concat([segmentHeader(), framed(Uint8Array.of(1, 2, 3, 4))]));
    const path = join(folder, '8-100-0.segment');
    for (const payloadBytes of [5, 50]) {
      writeFrameHeader(file, 20, payloadBytes, openFrame | payloadBytes);
      writeFileSync(path, file);
      expect(recorded.readSize()).toEqual({ threads: 2, records: 7 + payloadBytes, bytes: 27 + 20 + 8 + payloadBytes });
    }
  });

  it('keeps its count when the run folder is deleted, and returns 0 when there is none', () => {
    const folder = writeRunFolder([{ pid: 1, startNs: 0, frames: [new Uint8Array(3)] }]);
    const count = new RecordCount(folder);
    count.read();
    removeRunFolder(folder);
    expect(count.read()).toBe(3);
    expect(new RecordCount(folder).read()).toBe(0);
  });
});
