// Segment files: their header, and frames that are complete, incomplete or still open.

import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  checkSegmentHeader,
  type Frame,
  frameHeaderBytes,
  openFrame,
  segmentHeader,
  segmentVersion,
  writeFrameHeader,
} from '../../../src/model/stored/segment.ts';
import { readFrames } from '../../support/readFrames.ts';

function frameOf({ records, payload }: Frame): Uint8Array {
  const bytes = new Uint8Array(frameHeaderBytes + payload.length);
  writeFrameHeader(bytes, 0, payload.length, records);
  bytes.set(payload, frameHeaderBytes);
  return bytes;
}

function joined(parts: readonly Uint8Array[]): Uint8Array {
  return Uint8Array.from(parts.flatMap((part) => [...part]));
}

const frames = fc.array(fc.record({ records: fc.nat(2 ** 31 - 1), payload: fc.uint8Array({ minLength: 1, maxLength: 300 }) }), {
  maxLength: 8,
});

describe('readFrames', () => {
  it('property: reads all frames when the bytes arrive in two parts', async () => {
    await fc.assert(
      fc.property(frames, fc.nat(), (written, cut) => {
        const bytes = joined(written.map(frameOf));
        const at = bytes.length === 0 ? 0 : cut % (bytes.length + 1);
        const first = readFrames(bytes.subarray(0, at));
        const rest = readFrames(bytes.subarray(at - first.incompleteBytes));
        expect(rest.incompleteBytes).toBe(0);
        expect([...first.frames, ...rest.frames].map(({ records, payload }) => ({ records, payload: [...payload] }))).toEqual(
          written.map(({ records, payload }) => ({ records, payload: [...payload] })),
        );
      }),
    );
  });
});

describe('readFrames, for a segment that is still being written', () => {
  const closed = frameOf({ records: 3, payload: Uint8Array.of(1, 2, 3, 0) });
  const open = frameOf({ records: openFrame | 2, payload: Uint8Array.of(4, 5) });

  it('stops after the open frame and ignores the bytes after it', () => {
    const { frames, incompleteBytes, isEnd } = readFrames(joined([closed, open, Uint8Array.of(6, 0, 0, 0, 9, 0, 0, 0)]));
    expect(frames.map(({ records, payload }) => [records, ...payload])).toEqual([
      [3, 1, 2, 3, 0],
      [2, 4, 5],
    ]);
    expect({ incompleteBytes, isEnd }).toEqual({ incompleteBytes: 0, isEnd: true });
  });

  it('stops where no frame has been written yet', () => {
    const { frames, incompleteBytes, isEnd } = readFrames(joined([closed, new Uint8Array(100)]));
    expect({ frames: frames.length, incompleteBytes, isEnd }).toEqual({ frames: 1, incompleteBytes: 100, isEnd: true });
  });
});

describe('checkSegmentHeader', () => {
  it('accepts the current header', () => {
    expect(() => checkSegmentHeader(segmentHeader())).not.toThrow();
  });

  it('reports what it found instead of a valid header', () => {
    const newer = segmentHeader();
    newer[6] = segmentVersion + 1;
    expect(() => checkSegmentHeader(newer)).toThrow(`segment format ${segmentVersion + 1}; this build reads up to ${segmentVersion}`);
    expect(() => checkSegmentHeader(new Uint8Array(8))).toThrow('found zeros');
    expect(() => checkSegmentHeader(segmentHeader().subarray(0, 5))).toThrow('found 5');
  });
});
