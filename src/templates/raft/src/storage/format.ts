// The format of the log file: a line for each batch of writes, with its CRC-32, its length and its JSON. The first batch is a snapshot.

import { crc32 } from 'node:zlib';
import type { SavedState, Write } from '../core/state.ts';
import type { Identities } from '../identities.ts';

/** Identities replace all earlier ones. */
export type StoredWrite = Write | { readonly kind: 'identities'; readonly identities: Identities };

export type StoredState = SavedState & { readonly identities?: Identities };

const checksumLength = 8;

export function encodeBatch(writes: readonly StoredWrite[]): Buffer {
  const json = Buffer.from(JSON.stringify(writes));
  return Buffer.concat([Buffer.from(`${checksum(json)} ${json.length} `), json, Buffer.from('\n')]);
}

function checksum(json: Buffer): string {
  return crc32(json).toString(16).padStart(checksumLength, '0');
}

interface Batch {
  /** Null if the batch is damaged. */
  readonly writes: readonly StoredWrite[] | null;
  /** Where the next batch starts. */
  readonly end: number;
}

function decodeBatch(bytes: Buffer, start: number): Batch {
  const header = /^(\w{8}) (\d{1,15}) /.exec(bytes.toString('latin1', start, start + 25));
  // Without its start, a batch ends at the next line break.
  if (header === null) return { writes: null, end: bytes.indexOf(lineBreak, start) + 1 || bytes.length };
  const jsonStart = start + header[0].length;
  const jsonEnd = jsonStart + Number(header[2]);
  const json = bytes.subarray(jsonStart, jsonEnd);
  const isWhole = bytes[jsonEnd] === lineBreak && checksum(json) === header[1];
  return { writes: isWhole ? (JSON.parse(json.toString()) as StoredWrite[]) : null, end: jsonEnd + 1 };
}

const lineBreak = 10;

/**
 * Returns the saved state, and the length of the file without an incomplete batch at its end.
 *
 * A batch is written when the one before it is on disk. So a power cut can only damage the last one, on which no other server relies yet. Any other
 * damage may have destroyed votes and entries that the cluster relies on. Then this throws.
 */
export function decodeLog(path: string, bytes: Buffer): { readonly saved: StoredState; readonly length: number } {
  const writes: StoredWrite[] = [];
  let length = 0;
  while (length < bytes.length) {
    const batch = decodeBatch(bytes, length);
    if (batch.writes === null) {
      // The length in the header can be damaged, too. But only the last batch has no line break before the end of the file.
      const isLast = batch.end >= bytes.length && (bytes.indexOf(lineBreak, length) + 1 || bytes.length) === bytes.length;
      if (length > 0 && isLast) break;
      throw new Error(`${path} is damaged at byte ${length}. Remove this server from the cluster, then add it with an empty folder.`);
    }
    for (const write of batch.writes) writes.push(write);
    length = batch.end;
  }
  return { saved: replay(writes), length };
}

function replay([first, ...later]: readonly StoredWrite[]): StoredState {
  let { currentTerm, votedFor, identities } = first as StoredState;
  const { snapshot, entries: firstEntries } = first as SavedState;
  const entries = [...firstEntries];
  for (const write of later) {
    if (write.kind === 'vote') ({ currentTerm, votedFor } = write);
    if (write.kind === 'identities') ({ identities } = write);
    if (write.kind !== 'entries') continue;
    entries.length = write.entries[0]!.index - snapshot.lastIncludedIndex - 1;
    for (const entry of write.entries) entries.push(entry);
  }
  return { currentTerm, votedFor, snapshot, entries, ...(identities && { identities }) };
}
