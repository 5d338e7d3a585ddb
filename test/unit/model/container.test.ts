// The trace file format: writing, reading and detecting damage.

import { crc32 as zlibCrc32 } from 'node:zlib';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { TraceFormatError } from '../../../src/model/errors.ts';
import { sourceOfBytes } from '../../../src/model/stored/byteSource.ts';
import {
  type Chunk,
  chunkHeaderBytes,
  chunkKinds,
  containerHeaderBytes,
  containerMagic,
  formatVersion,
} from '../../../src/model/stored/container.ts';
import { crc32 } from '../../../src/model/stored/crc32.ts';
import { type DecodedContainer, decodeContainer } from '../../../src/model/stored/decodeContainer.ts';
import { encodeContainer, endChunk } from '../../../src/model/stored/encodeContainer.ts';
import { byEffort } from '../../support/thorough.ts';

const frame: fc.Arbitrary<Chunk> = fc
  .record({
    kind: fc.constantFrom(chunkKinds.manifest, chunkKinds.frame),
    thread: fc.nat(70_000),
    payload: fc.uint8Array({ maxLength: 40 }),
    startNs: fc.option(fc.nat(), { nil: undefined }),
  })
  .map((chunk) => ({ ...chunk, records: chunk.payload.length, payloadBytes: chunk.payload.length }));
const frames = fc.array(frame, { maxLength: 6 });
const last = endChunk({ threads: 1, frames: 1, cut: [] });
const end = { ...last, payloadBytes: last.payload.length };

function decode(file: Uint8Array): DecodedContainer {
  return decodeContainer(sourceOfBytes(file));
}

/** The payloads of all chunks up to the first damaged one. */
function readablePayloads({ chunks }: DecodedContainer): Uint8Array[] {
  const payloads: Uint8Array[] = [];
  try {
    for (const { payload } of chunks) payloads.push(payload);
  } catch (error) {
    expect(error).toMatchObject({ code: 'TRACE_DAMAGED' });
  }
  return payloads;
}

function codeOf(bytes: Uint8Array): string {
  try {
    decode(bytes);
    return 'read';
  } catch (error) {
    if (!(error instanceof TraceFormatError)) throw error;
    return error.code;
  }
}

describe('crc32', () => {
  it('property: equals the checksum of zlib, also when computed in two parts', async () => {
    await fc.assert(
      fc.property(fc.uint8Array({ maxLength: 99 }), fc.uint8Array({ maxLength: 99 }), (head, tail) => {
        expect(crc32(head)).toBe(zlibCrc32(head));
        expect(crc32(tail, crc32(head))).toBe(zlibCrc32(Buffer.concat([head, tail])));
      }),
    );
  });
});

describe('encodeContainer and decodeContainer', () => {
  it('property: preserve all chunks', async () => {
    await fc.assert(
      fc.property(frames, (chunks) => {
        expect(decode(encodeContainer([...chunks, end]))).toEqual({ version: formatVersion, chunks: [...chunks, end], damage: null });
      }),
    );
  });

  it('property: read a truncated file up to the last complete chunk', async () => {
    await fc.assert(
      fc.property(frames, (chunks) => {
        const all = [...chunks, end];
        const file = encodeContainer(all);
        for (let length = containerHeaderBytes; length < file.length; length++) {
          const found = decode(file.slice(0, length));
          expect(found.damage).toMatch(/^byte \d+: expected/);
          expect(found.chunks).toEqual(all.slice(0, found.chunks.length));
          expect(encodeContainer(found.chunks).length).toBeLessThanOrEqual(length);
        }
      }),
      { numRuns: byEffort(10, 30) },
    );
  });

  it('detect every flipped bit, and keep the chunks before it', () => {
    const chunks: Chunk[] = [1, 2, 3].map((thread) => ({
      kind: chunkKinds.frame,
      thread,
      records: 3,
      payload: new Uint8Array([thread, 9, 8]),
    }));
    const file = encodeContainer([...chunks, end]);
    for (let bit = 0; bit < file.length * 8; bit++) {
      const damaged = file.slice();
      damaged[bit >> 3] ^= 1 << (bit & 7);
      const version = damaged[containerMagic.length]!;
      if (version > 0 && version < formatVersion) {
        // An older version has the same container.
        expect(readablePayloads(decode(damaged))).toEqual(readablePayloads(decode(file)));
      } else if (bit >> 3 < containerHeaderBytes) {
        expect(codeOf(damaged)).toMatch(/TRACE_NOT_A_TRACE|TRACE_VERSION_NEWER/);
      } else {
        const chunksBefore = Math.min(3, Math.floor(((bit >> 3) - containerHeaderBytes) / (chunkHeaderBytes + 3)));
        expect(readablePayloads(decode(damaged))).toEqual(chunks.slice(0, chunksBefore).map(({ payload }) => payload));
      }
    }
  });

  it('report why a file cannot be read', () => {
    const newer = encodeContainer([end]);
    newer[containerMagic.length] = formatVersion + 1;
    expect(codeOf(new Uint8Array())).toBe('TRACE_EMPTY');
    expect(codeOf(new TextEncoder().encode('CTRAC'))).toBe('TRACE_EMPTY');
    expect(codeOf(new TextEncoder().encode('{"traceEvents":[]}'))).toBe('TRACE_NOT_A_TRACE');
    expect(codeOf(newer)).toBe('TRACE_VERSION_NEWER');
    expect(() => decode(newer)).toThrow(`format ${formatVersion + 1}; this build reads up to ${formatVersion}`);
  });

  it('report extra bytes after the end chunk', () => {
    const file = encodeContainer([end]);
    expect(decode(new Uint8Array([...file, 7])).damage).toBe(`byte ${file.length}: expected the end of the file, found 1 more bytes`);
  });
});
