// Converts the first layout of format 1 into the second. The README of this folder lists the differences.
//
//   chunk = u8 kind  u8×3 zero  u32 thread  u32 records  u32 length  u32 checksum   payload
// The checksum is the CRC-32 of the chunk without these four bytes.

import { assertUnreachable } from '../assertUnreachable.ts';
import { TraceFormatError } from '../errors.ts';
import type { ByteSource } from '../stored/byteSource.ts';
import { type Chunk, chunkKinds, containerHeaderBytes } from '../stored/container.ts';
import type { Checksum } from '../stored/crc32.ts';
import { type ChunkFinder, describeChecksum, describeChunkStart } from '../stored/decodeContainer.ts';
import { codeOf, type GapReason, gapReasons } from '../vocabulary.ts';
import { absoluteTimeOf } from '../wire/absoluteTime.ts';
import { ByteReader } from '../wire/byteReader.ts';
import { putUnsigned } from '../wire/byteWriter.ts';
import { type FieldType, op, recordLayouts } from '../wire/opcodes.ts';
import { encodeUtf8 } from '../wire/utf8.ts';
import type { Converter, Fields } from './converter.ts';
import { retiredRecords } from './retiredRecords.ts';

const chunkHeaderBytes = 20;
const checksumOffset = 16;
const openingBrace = 0x7b;

/** By their code in the first layout. Code 2 is the size limit, which dropped the newest records instead of the oldest. */
const firstGapReasons: readonly GapReason[] = ['expired', 'paused', 'expired', 'rate', 'lost'];

const fieldsByOpcode = new Map<number, readonly FieldType[]>(
  [...Object.values(recordLayouts), ...Object.values(retiredRecords)].map(({ opcode, fields }) => [opcode, fields]),
);

export const firstLayout: Converter = {
  // The manifest's JSON starts where the second layout has a zero byte of the chunk's start time, which is −1 for a manifest.
  hasFile: (version, file) => version === 1 && file.read(containerHeaderBytes + chunkHeaderBytes, 1)[0] === openingBrace,
  hasManifest: (fields) => fields.version === 1 && 'run' in fields && !('runId' in fields),
  chunkFinder,
  convertManifest: ({ run, level, ...rest }) => ({ ...rest, runId: run, level: level === 'light' ? 'watch' : level }),
  convertRecords: (payload) => convertGapReasons(convertHeader(payload)),
  lacks: {
    unrecorded: 'An earlier release recorded this trace, without tests, requests, locks, open handles, shared state and missing awaits.',
    // It has sections only with `--keep`.
    isIndivisible: true,
  },
};

/** Reads each payload at once, because only the checksum of the whole chunk shows whether its header is intact. */
function chunkFinder(file: ByteSource, checksum: Checksum): ChunkFinder {
  return (at) => {
    const header = file.read(at, chunkHeaderBytes);
    const problem = describeChunkStart(header, chunkHeaderBytes, at);
    if (problem !== null) return problem;
    const view = new DataView(header.buffer, header.byteOffset, header.byteLength);
    const start = at + chunkHeaderBytes;
    const length = view.getUint32(12, true);
    if (length > file.size - start) return `byte ${start}: expected a chunk of ${length} bytes, found ${file.size - start}`;
    const payload = file.read(start, length);
    const expected = view.getUint32(checksumOffset, true);
    const found = checksum(payload, checksum(header.subarray(0, checksumOffset)));
    if (found !== expected) return describeChecksum(start, expected, found);
    const startsSection = header[0] === chunkKinds.frame && (payload[0] === op.thread || payload[0] === op.sampler);
    const facts = {
      kind: header[0]!,
      thread: view.getUint32(4, true),
      records: Math.min(view.getUint32(8, true), length),
      payloadBytes: length,
      startNs: startsSection ? absoluteTimeOf(payload) : undefined,
    };
    return { chunk: withPayloadAt(file, start, facts), end: start + length };
  };
}

/** A function of its own, so that the chunk does not keep the payload in memory that was read for the checksum. */
function withPayloadAt(file: ByteSource, start: number, facts: Omit<Chunk, 'payload'> & { readonly payloadBytes: number }): Chunk {
  return {
    ...facts,
    get payload() {
      return file.read(start, facts.payloadBytes);
    },
  };
}

/** Converts the header with which each file of a thread or of the sampler starts. A damaged one is left for the reader to report. */
function convertHeader(payload: Uint8Array): Uint8Array {
  if (payload[0] !== op.thread && payload[0] !== op.sampler) return payload;
  const input = new ByteReader(payload, 1);
  const fields = readHeader(input);
  if (fields === null) return payload;
  // `argv` is dropped: it has unmasked secrets, and no export would show that the trace contains them.
  const { run, recording, argv: _, ...rest } = fields;
  const ofThread = payload[0] === op.thread ? { writeMode: recording, omitsEnds: true } : {};
  const json = encodeUtf8(JSON.stringify({ runId: run, ...ofThread, ...rest }));
  // Spaces keep the size of the records.
  const length = Math.max(json.length, new ByteReader(payload, 1).unsigned());
  const start = Uint8Array.of(payload[0], 0, 0, 0, 0, 0, 0, 0, 0);
  const textAt = putUnsigned(start, 1, length);
  const converted = new Uint8Array(textAt + length + payload.length - input.at).fill(0x20, textAt, textAt + length);
  converted.set(start.subarray(0, textAt));
  converted.set(json, textAt);
  converted.set(payload.subarray(input.at), textAt + length);
  return converted;
}

function readHeader(input: ByteReader): Fields | null {
  try {
    const value: unknown = JSON.parse(input.text());
    return typeof value === 'object' && value !== null && !Array.isArray(value) ? (value as Fields) : null;
  } catch {
    return null;
  }
}

/** Does not change `payload`, which may be a part of the caller's file. */
function convertGapReasons(payload: Uint8Array): Uint8Array {
  const offsets = findGapReasons(payload);
  if (offsets.length === 0) return payload;
  const converted = new Uint8Array(payload);
  for (const at of offsets) converted[at] = codeOf(gapReasons, firstGapReasons[payload[at]!] ?? 'paused');
  return converted;
}

/** The offsets of the reasons of all `gapStart` records before the first damage, which the reader reports. O(bytes). */
function findGapReasons(payload: Uint8Array): readonly number[] {
  const offsets: number[] = [];
  const input = new ByteReader(payload);
  const last = payload.lastIndexOf(op.gapStart);
  try {
    while (input.at <= last) {
      const opcode = input.byte();
      const fields = fieldsByOpcode.get(opcode);
      if (fields === undefined) break;
      for (const type of fields) skipField(type, input);
      if (opcode === op.gapStart) offsets.push(input.at - 1);
    }
  } catch (error) {
    if (!(error instanceof TraceFormatError)) throw error;
  }
  return offsets;
}

function skipField(type: FieldType, input: ByteReader): void {
  switch (type) {
    case 'byte':
      return void input.byte();
    case 'time':
    case 'unsigned':
    case 'rounded':
    case 'signed':
      return void input.unsigned();
    case 'text':
      return void input.text();
    case 'ids':
    case 'values':
      return skipList(['unsigned'], input);
    case 'sites':
      return skipList(['byte', 'text', 'unsigned', 'unsigned'], input);
    default:
      return assertUnreachable(type);
  }
}

function skipList(item: readonly FieldType[], input: ByteReader): void {
  for (let rest = input.unsigned(); rest > 0; rest--) for (const type of item) skipField(type, input);
}
