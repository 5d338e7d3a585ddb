// Finds the chunks of a `.ctrace` file, up to the first damaged header. Reads their payloads only when they are needed.

import { TraceFormatError } from '../errors.ts';
import { encodeUtf8 } from '../wire/utf8.ts';
import type { ByteSource } from './byteSource.ts';
import {
  type Chunk,
  chunkHeaderBytes,
  chunkKinds,
  containerHeaderBytes,
  containerMagic,
  formatVersion,
  headerChecksumOffset,
} from './container.ts';
import { type Checksum, crc32 } from './crc32.ts';

export interface DecodedContainer {
  readonly version: number;
  /**
   * The chunks before the first damaged header, in file order. Each access to a payload reads it from the file, and throws a
   * TraceFormatError TRACE_DAMAGED if its checksum is wrong.
   */
  readonly chunks: readonly Chunk[];
  /** Position and description of the first damage found so far, null if there is none. That of a payload is found when it is read. */
  readonly damage: string | null;
}

/** Returns the chunk at offset `at` and the offset after it, or a description of the damage there. */
export type ChunkFinder = (at: number) => { readonly chunk: Chunk; readonly end: number } | string;

/** The file with its first damage, and the checksum that finds it. */
class CheckedFile {
  readonly source: ByteSource;
  readonly checksum: Checksum;
  damage: string | null = null;

  constructor(source: ByteSource, checksum: Checksum) {
    this.source = source;
    this.checksum = checksum;
  }

  /** @throws TraceFormatError TRACE_DAMAGED if the checksum of the bytes is not `expected` */
  read(start: number, length: number, expected: number): Uint8Array {
    const payload = this.source.read(start, length);
    const found = this.checksum(payload);
    if (found === expected) return payload;
    const damage = describeChecksum(start, expected, found);
    this.damage ??= damage;
    throw new TraceFormatError('TRACE_DAMAGED', damage);
  }
}

/**
 * Reads the headers of the chunks. Reports damage after the header of the file in the result instead of throwing, so that the chunks
 * before it stay usable. O(chunks).
 * @param finder - for chunks of an older layout
 * @throws TraceFormatError TRACE_EMPTY, TRACE_NOT_A_TRACE or TRACE_VERSION_NEWER if the header of the file is invalid
 */
export function decodeContainer(source: ByteSource, checksum: Checksum = crc32, finder?: ChunkFinder): DecodedContainer {
  const version = readVersion(source);
  const file = new CheckedFile(source, checksum);
  const chunks: Chunk[] = [];
  file.damage = findChunks(source.size, finder ?? ((at) => findChunk(file, at)), chunks);
  return {
    version,
    chunks,
    get damage() {
      return file.damage;
    },
  };
}

/** Adds the chunks up to the first damaged header to `chunks`. Returns the damage. */
function findChunks(size: number, finder: ChunkFinder, chunks: Chunk[]): string | null {
  let at = containerHeaderBytes;
  while (at < size) {
    const found = finder(at);
    if (typeof found === 'string') return found;
    chunks.push(found.chunk);
    at = found.end;
    if (found.chunk.kind !== chunkKinds.end) continue;
    return at === size ? null : `byte ${at}: expected the end of the file, found ${size - at} more bytes`;
  }
  return `byte ${size}: expected another chunk, found the end of the file`;
}

/** @throws like {@link decodeContainer} */
export function readVersion(source: ByteSource): number {
  const header = source.read(0, containerHeaderBytes);
  if (header.length === 0) throw new TraceFormatError('TRACE_EMPTY', 'byte 0: expected a trace, found an empty file');
  const magic = encodeUtf8(containerMagic);
  const common = header.subarray(0, magic.length);
  if (common.some((byte, index) => byte !== magic[index])) {
    throw new TraceFormatError('TRACE_NOT_A_TRACE', `byte 0: expected a trace (${hex(magic)}), found ${hex(common)}`);
  }
  if (header.length < containerHeaderBytes) {
    const found = `the end of the file after ${header.length} bytes`;
    throw new TraceFormatError('TRACE_EMPTY', `byte ${header.length}: expected a header of ${containerHeaderBytes} bytes, found ${found}`);
  }
  const version = viewOf(header).getUint16(magic.length, true);
  if (version > formatVersion) {
    throw new TraceFormatError('TRACE_VERSION_NEWER', `format ${version}; this build reads up to ${formatVersion}`);
  }
  const rest = header.subarray(magic.length);
  if (version === 0 || rest[2] !== 0 || rest[3] !== 0) {
    throw new TraceFormatError(
      'TRACE_NOT_A_TRACE',
      `byte ${magic.length}: expected a format version and two zero bytes, found ${hex(rest)}`,
    );
  }
  return version;
}

function findChunk(file: CheckedFile, at: number): ReturnType<ChunkFinder> {
  const { size } = file.source;
  const header = file.source.read(at, chunkHeaderBytes);
  const problem = describeChunkStart(header, chunkHeaderBytes, at);
  if (problem !== null) return problem;
  const view = viewOf(header);
  const expected = view.getUint32(headerChecksumOffset, true);
  const found = file.checksum(header.subarray(0, headerChecksumOffset));
  if (found !== expected) return `byte ${at}: expected a header with checksum ${hex32(expected)}, found ${hex32(found)}`;
  const start = at + chunkHeaderBytes;
  const length = view.getUint32(12, true);
  if (length > size - start) return `byte ${start}: expected a chunk of ${length} bytes, found ${size - start}`;
  const startNs = view.getFloat64(16, true);
  const chunk: Chunk = {
    kind: header[0]!,
    thread: view.getUint32(4, true),
    // A record has at least one byte. This limits what a reader allocates for a file that promises more.
    records: Math.min(view.getUint32(8, true), length),
    payloadBytes: length,
    ...(startNs >= 0 ? { startNs } : {}),
    get payload() {
      return file.read(start, length, view.getUint32(24, true));
    },
  };
  return { chunk, end: start + length };
}

/** Describes what is wrong with the size or the kind of the chunk header at offset `at`; null if nothing is. */
export function describeChunkStart(header: Uint8Array, expectedBytes: number, at: number): string | null {
  if (header.length < expectedBytes) return `byte ${at}: expected a chunk's header of ${expectedBytes} bytes, found ${header.length} bytes`;
  const kind = header[0]!;
  const isKnown = kind >= chunkKinds.manifest && kind <= chunkKinds.end && header[1]! + header[2]! + header[3]! === 0;
  return isKnown ? null : `byte ${at}: expected a chunk of kind 1 to 3, found ${hex(header.subarray(0, 4))}`;
}

/** `start`: the offset of the payload. */
export function describeChecksum(start: number, expected: number, found: number): string {
  return `byte ${start}: expected a chunk with checksum ${hex32(expected)}, found ${hex32(found)}`;
}

function viewOf(bytes: Uint8Array): DataView {
  return new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
}

function hex(bytes: Uint8Array): string {
  return Array.from(bytes, (byte) => byte.toString(16).padStart(2, '0')).join(' ');
}

function hex32(value: number): string {
  return value.toString(16).padStart(8, '0');
}
