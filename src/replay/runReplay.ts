// Replays a run step by step, and assembles the trace of the part that was read so far.

import type { RunManifest } from '../model/launch.ts';
import type { Frame } from '../model/segment.ts';
import type { Trace } from '../model/trace.ts';
import { assembleWithRowMapping } from './assembleTrace.ts';
import { replayUntilDamage } from './replayUntilDamage.ts';
import { ThreadReplay } from './threadReplay.ts';

export interface RecordedSegment {
  /** In the order in which they were written. */
  readonly frames: readonly Frame[];
  /** Size of the incomplete frame at the end, in bytes. */
  readonly cutBytes: number;
}

/** Does not throw on damaged or unknown records: keeps the records before them and describes the damage in `header.gaps`. */
export class RunReplay {
  readonly #manifest: RunManifest;
  readonly #segments: readonly SegmentReplay[];

  constructor(manifest: RunManifest, segments: readonly RecordedSegment[]) {
    this.#manifest = manifest;
    this.#segments = segments.map((segment) => new SegmentReplay(segment, manifest.excerpt !== undefined));
  }

  /** Replays each segment up to the fraction `part` of its records, from 0 to 1. O(records in between). */
  replayTo(part: number): void {
    // Reserve memory for only one segment per call, so that no single call takes long.
    this.#segments.find(({ shouldReserve }) => shouldReserve)?.reserve();
    for (const segment of this.#segments) segment.replayTo(part);
  }

  /**
   * Returns the trace of the records replayed so far. Records that were not replayed yet don't count as lost. For the cost, see
   * `assembleTrace`. `slices`: by thread, the indexes of its slices in the trace, ordered by start.
   * @param releaseRows - see `AssembleOptions`
   */
  assemble(releaseRows = false): { readonly trace: Trace; readonly slices: readonly Uint32Array[] } {
    const live = this.#segments.some((segment) => !segment.isDone);
    const { trace, rowMapping } = assembleWithRowMapping(this.#manifest, this.#segments, { live, releaseRows });
    const { header } = trace;
    const durationNs = live ? Math.max(header.durationNs, this.#manifest.ended?.atNs ?? 0) : header.durationNs;
    return { trace: { ...trace, header: { ...header, durationNs } }, slices: rowMapping.slice };
  }
}

class SegmentReplay {
  readonly replay: ThreadReplay;
  readonly cutBytes: number;
  damage: string | null = null;
  readonly #frames: readonly Frame[];
  readonly #records: number;
  /** Index of the frame to read next; `#at` is the offset in it. */
  #next = 0;
  #at = 0;
  /** Its payload, which takes time to read. */
  #payload: Uint8Array | null = null;
  #hasReserved = false;

  constructor({ frames, cutBytes }: RecordedSegment, isExcerpt: boolean) {
    this.replay = new ThreadReplay(isExcerpt);
    this.cutBytes = cutBytes;
    this.#frames = frames;
    this.#records = frames.reduce((sum, { records }) => sum + records, 0);
  }

  get isDone(): boolean {
    return this.#next === this.#frames.length;
  }

  /** Counts in records instead of frames, because a single frame can contain more than the requested part. */
  replayTo(part: number): void {
    const until = part >= 1 ? Infinity : this.#records * part;
    this.damage ??= replayUntilDamage(() => this.#pushTo(until));
    if (this.damage !== null) this.#next = this.#frames.length;
  }

  /** Whether to reserve memory for the rest of the segment. Not before the first part has been read, because it would delay that part. */
  get shouldReserve(): boolean {
    return !this.#hasReserved && this.replay.records > 0 && !this.isDone;
  }

  reserve(): void {
    this.#hasReserved = true;
    this.replay.state.reserveFor(this.#records);
  }

  #pushTo(records: number): void {
    while (!this.isDone && this.replay.records < records) {
      this.#payload ??= this.#frames[this.#next].payload;
      const payload = this.#payload;
      // `missing` bytes contain at most `missing` records, so this never reads too far. It needs a few iterations to read them all.
      const missing = Math.ceil(records - this.replay.records);
      this.#at = this.replay.push(payload, this.#at, Math.min(payload.length, this.#at + missing));
      if (this.#at < payload.length) continue;
      this.#at = 0;
      this.#next++;
      this.#payload = null;
    }
  }
}
