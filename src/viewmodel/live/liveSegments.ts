// The segments of a run in progress. Holds their frames back until the next snapshot, because replaying them invalidates the last one.

import type { RecordedRun } from '../../model/stored/recordedRun.ts';
import type { Frame } from '../../model/stored/segment.ts';
import type { SegmentReplay } from '../../replay/thread/segmentReplay.ts';
import type { ThreadReplay } from '../../replay/thread/threadReplay.ts';
import type { TraceBuilder } from '../../replay/traceBuilder.ts';

/** Contains the header of a thread, and the checkpoint with which a later file of the thread starts. */
const identityBytes = 4096;
const tailBytes = 64;

interface LiveSegment {
  readonly segment: SegmentReplay;
  readonly firstBytes: Uint8Array;
  /** The end of what it has got so far. */
  lastBytes: readonly number[];
  readonly queued: Uint8Array[];
}

export class LiveSegments {
  readonly #builder: TraceBuilder;
  readonly #byName = new Map<string, LiveSegment>();

  constructor(builder: TraceBuilder) {
    this.#builder = builder;
  }

  get replays(): readonly ThreadReplay[] {
    return Array.from(this.#byName.values(), ({ segment }) => segment.replay);
  }

  /** `name`: any name that is unique to the thread. */
  push(name: string, frames: readonly Pick<Frame, 'payload'>[]): SegmentReplay {
    const first = frames[0]?.payload;
    const live = this.#byName.get(name) ?? {
      segment: this.#builder.addSegment(first),
      firstBytes: Uint8Array.from(first?.subarray(0, identityBytes) ?? []),
      lastBytes: [],
      queued: [],
    };
    if (first !== undefined) this.#byName.set(name, live);
    for (const { payload } of frames) {
      live.queued.push(payload);
      live.lastBytes = appendToTail(live.lastBytes, payload);
    }
    return live.segment;
  }

  /** A segment without frames is no part of a packed trace, so it is ignored. */
  setCut(name: string, bytes: number): void {
    const live = this.#byName.get(name);
    if (live !== undefined) live.segment.cutBytes = bytes;
  }

  /** Whether each thread has as many bytes as one of the packed trace. Call {@link replay} first. */
  hasSizesOf({ threads }: RecordedRun): boolean {
    const packed = threads.map(({ frames }) => frames.reduce((sum, frame) => sum + (frame.payloadBytes ?? frame.payload.length), 0));
    const replayed = this.replays.map(({ bytes }) => bytes);
    return packed.sort().join() === replayed.sort().join();
  }

  /** O(new records). */
  replay(): void {
    for (const { segment, queued } of this.#byName.values()) for (const payload of queued.splice(0)) segment.push(payload);
  }

  /** Adds the records that only the packed trace has. Returns false if it does not start with the known ones. Call {@link replay} first. */
  continueWith({ threads }: RecordedRun): boolean {
    const unmatched = new Map(this.#byName);
    const names = threads.map(({ frames }, thread) => {
      const packed = frames[0]?.payload ?? [];
      const name =
        [...unmatched].find(([, { firstBytes }]) => firstBytes.every((byte, at) => at >= packed.length || byte === packed[at]))?.[0] ??
        `packed ${thread}`;
      unmatched.delete(name);
      return name;
    });
    if (unmatched.size > 0) return false;
    const isMoved = threads.some(({ frames }, thread) => {
      const live = this.#byName.get(names[thread]);
      return live !== undefined && !hasTailOf(live, frames);
    });
    if (isMoved) return false;
    threads.forEach(({ frames, cutBytes }, thread) => {
      const knownBytes = this.#byName.get(names[thread])?.segment.replay.bytes ?? 0;
      this.push(names[thread], skipBytes(frames, knownBytes)).cutBytes = cutBytes;
    });
    return true;
  }
}

function appendToTail(tail: readonly number[], bytes: Uint8Array): readonly number[] {
  return [...tail, ...bytes.subarray(-tailBytes)].slice(-tailBytes);
}

/** False if packing has masked a secret in the known records, which moves all later bytes. */
function hasTailOf({ segment, lastBytes }: LiveSegment, frames: readonly Frame[]): boolean {
  let left = segment.replay.bytes;
  let tail: readonly number[] = [];
  for (const frame of frames) {
    const size = frame.payloadBytes ?? frame.payload.length;
    if (left > 0 && left - size < tailBytes) tail = appendToTail(tail, frame.payload.subarray(0, left));
    left -= size;
  }
  return tail.join() === lastBytes.join();
}

/** A frame of a mapped file can have been read in several parts. */
function skipBytes(frames: readonly Frame[], bytes: number): readonly Pick<Frame, 'payload'>[] {
  let left = bytes;
  return frames.flatMap((frame) => {
    // Reading the payload unpacks it.
    const size = frame.payloadBytes ?? frame.payload.length;
    const skipped = Math.min(left, size);
    left -= skipped;
    return skipped === size ? [] : [{ payload: frame.payload.subarray(skipped) }];
  });
}
