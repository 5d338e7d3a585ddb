// Encodes a `.ctrace` file from its chunks.

import type { RunManifest } from '../contract/launch.ts';
import { withoutAge } from '../olderLayouts/convert.ts';
import { encodeUtf8 } from '../wire/utf8.ts';
import {
  type Chunk,
  chunkHeaderBytes,
  chunkKinds,
  containerHeaderBytes,
  containerMagic,
  type FileEnd,
  formatVersion,
  headerChecksumOffset,
} from './container.ts';
import { type Checksum, crc32 } from './crc32.ts';

export function encodeContainerHeader(): Uint8Array {
  const header = new Uint8Array(containerHeaderBytes);
  header.set(encodeUtf8(containerMagic));
  new DataView(header.buffer).setUint16(containerMagic.length, formatVersion, true);
  return header;
}

/** Returns the header that precedes the chunk's payload in the file. */
export function encodeChunkHeader({ kind, thread, records, payload, startNs = -1 }: Chunk, checksum: Checksum = crc32): Uint8Array {
  const header = new Uint8Array(chunkHeaderBytes);
  const view = new DataView(header.buffer);
  header[0] = kind;
  view.setUint32(4, thread, true);
  view.setUint32(8, records, true);
  view.setUint32(12, payload.length, true);
  view.setFloat64(16, startNs, true);
  view.setUint32(24, checksum(payload), true);
  view.setUint32(headerChecksumOffset, checksum(header.subarray(0, headerChecksumOffset)), true);
  return header;
}

export function manifestChunk(manifest: RunManifest): Chunk {
  return { kind: chunkKinds.manifest, thread: 0, records: 0, payload: encodeUtf8(JSON.stringify(withoutAge(manifest))) };
}

export function endChunk(end: FileEnd): Chunk {
  return { kind: chunkKinds.end, thread: 0, records: 0, payload: encodeUtf8(JSON.stringify(end)) };
}

/** Encodes a complete trace file in memory. O(bytes). */
export function encodeContainer(chunks: Iterable<Chunk>): Uint8Array {
  const parts = [encodeContainerHeader()];
  for (const chunk of chunks) parts.push(encodeChunkHeader(chunk), chunk.payload);
  const file = new Uint8Array(parts.reduce((sum, part) => sum + part.length, 0));
  let at = 0;
  for (const part of parts) {
    file.set(part, at);
    at += part.length;
  }
  return file;
}
