// What a converter of an older layout provides.

import type { ByteSource } from '../stored/byteSource.ts';
import type { Checksum } from '../stored/crc32.ts';
import type { ChunkFinder } from '../stored/decodeContainer.ts';

export type Fields = Readonly<Record<string, unknown>>;

/** What a run in an older layout lacks, even after its conversion. */
export interface Lacks {
  /** For the user: what was not recorded. */
  readonly unrecorded: string;
  /** Whether it may have no sections, so that it can only be loaded whole. */
  readonly isIndivisible: boolean;
}

/** Recognizes one layout of traces and run folders, and converts it into the next one. */
export interface Converter {
  /** Whether a `.ctrace` file has this layout. `version`: from its header. */
  hasFile(version: number, file: ByteSource): boolean;
  /** Whether a manifest has this layout. Then the records of its run have it too. */
  hasManifest(fields: Fields): boolean;
  chunkFinder(file: ByteSource, checksum: Checksum): ChunkFinder;
  /** The fields are untrusted, and are validated afterwards. */
  convertManifest(fields: Fields): Fields;
  /** Converts whole records, keeps their number, and leaves damaged ones for the reader to report. Does not change `payload`. */
  convertRecords(payload: Uint8Array): Uint8Array;
  readonly lacks: Lacks;
}
