// The `.ctrace` file format: all segments of a run in one file, split into chunks with checksums.
//
//   magic "CTRACE\r\n"  u16 format version  u16 zero
//   chunk*   u8 kind  u8×3 zero  u32 thread  u32 records  u32 length  f64 start  u32 checksum  u32 header checksum   payload
// Kinds: 1 manifest (JSON of a RunManifest), 2 records of `thread`, 3 end of file (JSON of a FileEnd).
// Numbers are little-endian. The checksums are the CRC-32 of the payload and of the header before its own checksum. Because the header has
// its own, a reader finds all chunks without reading their payloads. A file with a damaged header is readable up to it. Threads are
// numbered from 0 by first appearance; the chunks of a thread are in writing order. The last manifest counts.

import type { Frame } from './segment.ts';

export const containerMagic = 'CTRACE\r\n';

/** The version that this build writes, and the newest that it reads. Every change of the layout raises it: see docs/reference/compatibility.md. */
export const formatVersion = 8;

export const chunkKinds = { manifest: 1, frame: 2, end: 3 } as const;

export const containerHeaderBytes = 12;
export const chunkHeaderBytes = 32;
export const headerChecksumOffset = 28;

/** Content of the last chunk. A file without it is truncated. */
export interface FileEnd {
  readonly threads: number;
  readonly frames: number;
  /** Threads whose segment ended in the middle of a frame, with the size of the incomplete frame in bytes. */
  readonly cut: readonly { readonly thread: number; readonly bytes: number }[];
  /** The end times of threads that closed their segments. */
  readonly ended?: readonly { readonly thread: number; readonly atNs: number }[];
  /** The numbers of the threads in the order of their start, if it is not that of their appearance. */
  readonly order?: readonly number[];
  /** What was wrong with the recording when this file was made from it. */
  readonly damage?: string | undefined;
}

export interface Chunk extends Frame {
  readonly kind: number;
  readonly thread: number;
}
