// Creates `.ctrace` files with valid checksums from any records.

import type { RunManifest } from '../../../src/model/contract/launch.ts';
import { type Chunk, chunkKinds } from '../../../src/model/stored/container.ts';
import { encodeContainer, endChunk, manifestChunk } from '../../../src/model/stored/encodeContainer.ts';
import { testManifest } from '../recordStream.ts';
import type { RawRecord, RecordBytes } from './recordFormat.ts';

/** A thread's header with the given fields. Readers use defaults for all others. As long as a real one, because readers check that. */
export function threadRecord(fields: object = {}): RawRecord {
  return ['thread', JSON.stringify({ runId: 'm'.repeat(250), pid: 1, threadId: 0, name: 'app.ts', ...fields })];
}

export const endedManifest: RunManifest = { ...testManifest, ended: { atNs: 1e9, code: 0, signal: null } };

export function traceBytes(threads: readonly RecordBytes[], manifest: RunManifest = endedManifest): Uint8Array {
  const frames = threads.map(({ records, payload }, thread): Chunk => ({ kind: chunkKinds.frame, thread, records, payload }));
  return encodeContainer([manifestChunk(manifest), ...frames, endChunk({ threads: threads.length, frames: frames.length, cut: [] })]);
}
