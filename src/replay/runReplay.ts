// Replays a run step by step, and assembles the trace of the part that was read so far.

import type { RunManifest } from '../model/contract/launch.ts';
import type { RecordedThread } from '../model/stored/recordedRun.ts';
import type { Frame } from '../model/stored/segment.ts';
import { eventAt } from '../model/trace/threadEvents.ts';
import type { Trace } from '../model/trace/trace.ts';
import { compactTrace } from './rows/compactTrace.ts';
import { RowBudget } from './rows/rowBudget.ts';
import type { SegmentReplay } from './thread/segmentReplay.ts';
import { replayUntilDamage } from './thread/segmentReplay.ts';
import { TraceBuilder } from './traceBuilder.ts';

type RecordedSegment = Pick<RecordedThread, 'frames' | 'cutBytes'>;

/** Does not throw on damaged or unknown records: keeps the records before them and describes the damage in `header.gaps`. */
export class RunReplay {
  readonly #manifest: RunManifest;
  readonly #builder: TraceBuilder;
  readonly #readers: readonly SegmentReader[];

  constructor(manifest: RunManifest, segments: readonly RecordedSegment[]) {
    this.#manifest = manifest;
    this.#builder = new TraceBuilder(manifest, new RowBudget(segments));
    this.#readers = segments.map((segment) => new SegmentReader(segment, this.#builder));
  }

  /** Replays each segment up to the fraction `part` of its records, from 0 to 1. O(records in between). */
  replayTo(part: number): void {
    for (const reader of this.#readers) reader.replayTo(part);
  }

  /** Reserves memory for all records. That would only delay the first part. */
  reserve(): void {
    this.#builder.reserve(this.#readers.reduce((sum, { records }) => sum + records, 0));
  }

  /** The trace of the records replayed so far, on the time axis of the whole run. It stays valid, because it is a copy. */
  firstPart(): Trace {
    const trace = compactTrace(this.#builder.snapshot('growing', this.#manifest, false, true));
    const threads = trace.threads.map((thread) => ({
      ...thread,
      replayedNs: thread.eventCount === 0 ? thread.startNs : trace.events.timeNs.at(eventAt(thread, thread.eventCount)),
    }));
    const durationNs = Math.max(trace.header.durationNs, this.#manifest.ended?.atNs ?? 0);
    return { ...trace, threads, header: { ...trace.header, durationNs } };
  }

  /** Replays the rest. The rows of the first part keep their indexes. Compact tables need less memory, but are slower to read. */
  finish(compacts = true): Trace {
    this.reserve();
    this.replayTo(1);
    return compacts ? this.#builder.finish('ended') : this.#builder.close('ended');
  }
}

class SegmentReader {
  readonly records: number;
  readonly #builder: TraceBuilder;
  readonly #cutBytes: number;
  /** Added when it is first replayed, because the budget may be spent by then. */
  #segment: SegmentReplay | undefined;
  readonly #frames: readonly Frame[];
  /** Index of the current frame; `#at` is the offset in it. */
  #current = -1;
  #at = 0;
  /** Its payload, which takes time to read. */
  #payload: Uint8Array | undefined;

  constructor({ frames, cutBytes }: RecordedSegment, builder: TraceBuilder) {
    this.#frames = frames;
    this.#builder = builder;
    this.#cutBytes = cutBytes;
    this.records = frames.reduce((sum, { records }) => sum + records, 0);
  }

  /** Counts in records instead of frames, because a single frame can contain more than the requested part. */
  replayTo(part: number): void {
    const until = part >= 1 ? Infinity : this.records * part;
    this.#segment ??= this.#addSegment();
    const { replay } = this.#segment;
    while (this.#payload !== undefined && replay.records < until) {
      // `missing` bytes contain at most `missing` records, so this never reads too far. It needs a few iterations to read them all.
      const missing = Math.ceil(until - replay.records);
      this.#at = this.#segment.push(this.#payload, this.#at, Math.min(this.#payload.length, this.#at + missing));
      if (this.#at < this.#payload.length) continue;
      const damage = this.#readNext();
      this.#segment.damage ??= damage;
    }
    if (this.#payload === undefined) replay.releaseLookups();
  }

  #addSegment(): SegmentReplay {
    const damage = this.#readNext();
    const segment = this.#builder.addSegment(this.#payload);
    segment.damage ??= damage;
    segment.cutBytes = this.#cutBytes;
    return segment;
  }

  /** Returns the damage if the frame's checksum is wrong. */
  #readNext(): string | null {
    this.#at = 0;
    this.#payload = undefined;
    return replayUntilDamage(() => {
      this.#payload = this.#frames[++this.#current]?.payload;
    });
  }
}
