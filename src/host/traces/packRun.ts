// Packs a run into the bytes of one trace file.

import { crc32 } from 'node:zlib';
import { TraceFormatError } from '../../model/errors.ts';
import { type Chunk, chunkKinds } from '../../model/stored/container.ts';
import { encodeChunkHeader, encodeContainerHeader, endChunk, manifestChunk } from '../../model/stored/encodeContainer.ts';
import type { RecordedRun } from '../../model/stored/recordedRun.ts';

/**
 * Yields the bytes of the `.ctrace` file of a run, finished or not. Of a damaged thread, only the frames before the damage are packed.
 * O(bytes) time, constant memory.
 * @throws the Node.js system error if a frame can't be read
 */
export function* packRun(run: RecordedRun, onFrame?: () => void): Generator<Uint8Array, void> {
  yield encodeContainerHeader();
  yield* packChunk(manifestChunk(run.manifest));
  for (const [thread, { frames }] of run.threads.entries()) {
    try {
      for (const { records, startNs, payload } of frames) {
        yield* packChunk({ kind: chunkKinds.frame, thread, records, startNs, payload });
        onFrame?.();
      }
    } catch (error) {
      if (!(error instanceof TraceFormatError)) throw error;
    }
  }
  const { threads } = run;
  yield* packChunk(
    endChunk({
      threads: threads.length,
      frames: threads.reduce((sum, { frames }) => sum + frames.length, 0),
      cut: threads.flatMap(({ cutBytes }, thread) => (cutBytes > 0 ? [{ thread, bytes: cutBytes }] : [])),
      ended: threads.flatMap(({ endNs }, thread) => (endNs === undefined ? [] : [{ thread, atNs: endNs }])),
      damage: run.damage ?? undefined,
    }),
  );
}

function* packChunk(chunk: Chunk): Generator<Uint8Array, void> {
  yield encodeChunkHeader(chunk, crc32);
  yield chunk.payload;
}
