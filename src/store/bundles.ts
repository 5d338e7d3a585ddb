// A bundle is what one upload contains: sections of the threads of one run, as a trace file that is compressed with Zstandard.

import { constants, crc32, zstdCompressSync, zstdDecompressSync } from 'node:zlib';
import { packRun } from '../host/traces/packRun.ts';
import { sourceOfBytes } from '../model/stored/byteSource.ts';
import { type RecordedRun, readRunFrom } from '../model/stored/recordedRun.ts';
import type { BundleName } from './keys.ts';

/** Also after decompression. Ten times the default size of a ring. */
export const maxBundleBytes = 1e9;

/** Higher levels gain little, because most bytes are times. */
const params = { [constants.ZSTD_c_compressionLevel]: 1 };

export function encodeBundle(run: RecordedRun): Uint8Array {
  return zstdCompressSync(Buffer.concat([...packRun(run)]), { params });
}

/** @throws TraceFormatError; the error of zlib */
export function decodeBundle(bytes: Uint8Array): RecordedRun {
  return readRunFrom(sourceOfBytes(zstdDecompressSync(bytes, { maxOutputLength: maxBundleBytes })), crc32);
}

/** `fromNs`: from when on it has all records. */
export function nameOfBundle({ manifest }: RecordedRun, fromNs: number): BundleName {
  const { runId, startedAt, machine, ended, savedNs = 0 } = manifest;
  const startMs = Date.parse(startedAt);
  return {
    machine: machine.hostname,
    runId,
    fromMs: Math.floor(startMs + Math.max(0, fromNs) / 1e6),
    toMs: Math.ceil(startMs + (ended?.atNs ?? savedNs) / 1e6),
  };
}
