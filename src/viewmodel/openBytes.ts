// Opens the bytes of a trace file.

import { readRun } from '../model/stored/recordedRun.ts';
import type { TimelineSource } from '../protocol/timelineSource.ts';
import { type CompressedStream, gunzip } from './gunzip.ts';
import { openRun } from './openRun.ts';

declare const Blob: new (parts: ArrayBuffer[]) => { stream(): CompressedStream };

/**
 * Reads a `.ctrace` file, uncompressed or compressed with gzip, up to its first damage. Returns a function that opens a source for one view.
 * @param pause - resolves after pending requests have been handled
 * @throws TraceFormatError if no part of the file is readable
 */
export async function openBytes(bytes: ArrayBuffer, pause: () => Promise<void>): Promise<() => TimelineSource> {
  const plain = isGzip(bytes) ? await gunzip(new Blob([bytes]).stream(), bytes.byteLength) : bytes;
  return openRun(readRun(new Uint8Array(plain)), pause);
}

function isGzip(bytes: ArrayBuffer): boolean {
  const [first, second] = new Uint8Array(bytes, 0, Math.min(2, bytes.byteLength));
  return first === 0x1f && second === 0x8b;
}
