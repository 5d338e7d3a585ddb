// Packs a run into the bytes of one trace file.

import { crc32 } from 'node:zlib';
import type { RunManifest } from '../../model/contract/launch.ts';
import { TraceFormatError } from '../../model/errors.ts';
import { type Chunk, chunkKinds } from '../../model/stored/container.ts';
import { encodeChunkHeader, encodeContainerHeader, endChunk, manifestChunk } from '../../model/stored/encodeContainer.ts';
import type { RecordedRun } from '../../model/stored/recordedRun.ts';
import type { Frame } from '../../model/stored/segment.ts';

/**
 * Yields the bytes of the `.ctrace` file of a run, finished or not. Of a damaged thread, only the frames before the damage are packed.
 * O(bytes) time, constant memory.
 * @throws the Node.js system error if a frame can't be read
 */
export function* packRun(run: RecordedRun, onFrame?: () => void): Generator<Uint8Array, void> {
  yield* packStart(run.manifest);
  const places = run.threads.map((_, number) => ({ number, packedFrames: 0 }));
  yield* packRest(run, places, onFrame);
}

export function* packStart(manifest: RunManifest): Generator<Uint8Array, void> {
  yield encodeContainerHeader();
  yield* packChunk(manifestChunk(manifest));
}

/** Of a thread in a file that is being written. */
export interface ThreadPlace {
  readonly number: number;
  readonly packedFrames: number;
}

/** The frames that are not in the file yet, and its end. `places`: one for each thread of the run. */
export function* packRest(run: RecordedRun, places: readonly ThreadPlace[], onFrame?: () => void): Generator<Uint8Array, void> {
  const threads = run.threads.map((thread, at) => ({ ...thread, ...places[at]! }));
  for (const { frames, number, packedFrames } of threads) {
    try {
      for (const frame of frames.slice(packedFrames)) {
        yield* packFrame(number, frame);
        onFrame?.();
      }
    } catch (error) {
      if (!(error instanceof TraceFormatError)) throw error;
    }
  }
  yield* packChunk(
    endChunk({
      threads: threads.length,
      frames: threads.reduce((sum, { frames }) => sum + frames.length, 0),
      cut: threads.flatMap(({ cutBytes, number }) => (cutBytes > 0 ? [{ thread: number, bytes: cutBytes }] : [])),
      ended: threads.flatMap(({ endNs, number }) => (endNs === undefined ? [] : [{ thread: number, atNs: endNs }])),
      ...(threads.some(({ number }, at) => number !== at) && { order: threads.map(({ number }) => number) }),
      damage: run.damage ?? undefined,
    }),
  );
}

export function packFrame(thread: number, { records, startNs, payload }: Frame): Generator<Uint8Array, void> {
  return packChunk({ kind: chunkKinds.frame, thread, records, startNs, payload });
}

export function* packChunk(chunk: Chunk): Generator<Uint8Array, void> {
  yield encodeChunkHeader(chunk, crc32);
  yield chunk.payload;
}
