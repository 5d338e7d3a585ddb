// Writes one thread's records to its segment files. Long because it has all transitions of one state machine.
//
// It chooses how to write the records, starts and ends gaps, and rotates the file. Each of these replaces the frame writer.

import { type RecordingLimits, type SegmentName, segmentFileName } from '../../model/contract/launch.ts';
import { codeOf, type GapReason, gapReasons } from '../../model/vocabulary.ts';
import { join } from '../base/joinPath.ts';
import { requireStack } from '../base/stackOverflow.ts';
import { BufferedFrameWriter } from './bufferedFrameWriter.ts';
import { DiscardedFrameWriter } from './discardedFrameWriter.ts';
import { DiskSpace } from './diskSpace.ts';
import { FileWindow } from './fileWindow.ts';
import { type FrameWriter, frameBytes } from './frameWriter.ts';
import { LossReporter } from './lossReporter.ts';
import { MappedFrameWriter } from './mappedFrameWriter.ts';
import type { Mapping } from './mapping.ts';
import { RecordingPolicy } from './recordingPolicy.ts';
import { ResumableWriter } from './resumableWriter.ts';
import { SegmentFile } from './segmentFile.ts';
import type { WorkerSegment } from './workerSegment.ts';

export interface SegmentLocation extends Omit<SegmentName, 'fileIndex'> {
  readonly folder: string;
  readonly runId: string;
}

/** Interval of the attempts to write again after writing has failed. */
const retryIntervalNs = 1e9;
/** Free space that an attempt requires. */
const retryBytes = 4 * frameBytes;

/** Methods throw only if the stack is almost full, and have no effect then. */
export class SegmentWriter {
  readonly writer: ResumableWriter = new ResumableWriter();
  /** The number of gaps and new files so far. A reader may lack the records before each. */
  checkpoints = 0;
  readonly #location: SegmentLocation;
  readonly #mapping: Mapping | undefined;
  readonly #window: FileWindow | undefined;
  readonly #shared: WorkerSegment | undefined;
  readonly #policy: RecordingPolicy;
  readonly #space: DiskSpace;
  readonly #losses: LossReporter = new LossReporter(this.writer);
  #frames: FrameWriter;
  #file: SegmentFile;
  #fileIndex = 0;
  #fileStart = 0;
  #fileBytes = 0;
  #header = '';
  /** The buffer size that the trace states: in the thread's header, or in a later record. */
  #recordedBufferBytes: number;
  /** Why records are counted but not written: the reason of the policy, `lost` if writing has failed, or `noNewFile`. */
  #gap: GapReason | null = null;
  #retryAt = 0;
  /** The time that was last passed to this class. */
  #time = 0;
  /** Whether this class is writing records itself; the policy is not applied meanwhile. */
  #isBusy = false;

  /**
   * @param mapping - maps the files into memory; if undefined, frames are buffered and appended
   * @param shared - allows the creator of a worker to complete the segment
   */
  constructor(location: SegmentLocation, limits: RecordingLimits, mapping?: Mapping, shared?: WorkerSegment) {
    this.#location = location;
    this.#mapping = mapping;
    this.#window = mapping && new FileWindow(mapping);
    this.#shared = shared;
    this.#policy = new RecordingPolicy(location.folder, limits);
    this.#space = new DiskSpace(location.folder);
    this.#file = this.#createFile(0);
    this.#frames = this.#createFrames();
    this.#recordedBufferBytes = this.#frames.bufferBytes;
    this.#shareFrame();
  }

  /** Maximum bytes of records that are lost if the process is killed. */
  get bufferBytes(): number {
    return this.#frames.bufferBytes;
  }

  get hasUnwritten(): boolean {
    return this.#frames.hasUnwritten;
  }

  /** Writes the thread's header, the first record of each of its files. */
  writeHeader(time: number, header: string): void {
    this.#header = header;
    this.#fileStart = time;
    this.#ensureRoom(header.length * 3);
    this.writer.thread(header);
  }

  /** Makes room for a record with `textBytes` bytes of text. */
  makeRoom(textBytes: number, time: number): void {
    requireStack();
    this.applyPolicy(time);
    this.#ensureRoom(textBytes);
  }

  /** Writes a gap for `records` records that were lost in a stack overflow. The last of them may be incomplete. */
  reportOverflow(records: number, time: number): void {
    requireStack();
    const { writer } = this;
    writer.output.skip(records);
    // Its id may be in use.
    writer.skipPromise();
    if (this.#gap !== null) return;
    this.#losses.lost += records;
    this.#ensureRoom(0);
    // The gap starts with the last complete record.
    writer.gapStart(0, codeOf(gapReasons, 'stackOverflow'));
    writer.startGap();
    this.#writeCheckpoint(time, false);
    this.#shareFrame();
  }

  /** Starts or ends a gap, or rotates the file, if the policy requires it at `time`. */
  applyPolicy(time: number): void {
    this.#time = time;
    if (this.#isBusy) return;
    this.#isBusy = true;
    try {
      if (this.#gap === 'lost') this.#retry(time);
      else this.#followPolicy(time);
    } finally {
      this.#isBusy = false;
    }
  }

  #followPolicy(time: number): void {
    const reason = this.#policy.gapReason(time, this.writer.output.total);
    // This gap lasts until a new file can be created.
    if (reason === null && this.#gap !== null && this.#gap !== 'noNewFile') this.#endGap(time);
    else if (reason !== null && this.#gap === null) this.#startGap(reason, time);
    else if (reason === null && this.#policy.shouldRotate(this.#fileStart, time, this.#fileBytes)) this.#rotate(time);
  }

  flush(): void {
    requireStack();
    this.#frames.flush();
    this.#shareFrame();
  }

  /** Whether buffering is suspended. */
  get isWritingThrough(): boolean {
    return this.#frames.isWritingThrough === true;
  }

  /** Flushes. From then on, writes each record at once, and tells readers that none can be lost. Does nothing for a mapped file. */
  suspendBuffering(): void {
    const frames = this.#frames;
    if (!(frames instanceof BufferedFrameWriter) || frames.isWritingThrough) return;
    requireStack();
    const isWritten = frames.flush();
    this.#shareFrame();
    if (!isWritten || this.#file.end === 0) return;
    frames.isWritingThrough = true;
    this.#recordBufferBytes(0);
  }

  resumeBuffering(): void {
    if (!this.isWritingThrough) return;
    requireStack();
    this.#ensureRoom(0);
    if (!(this.#frames instanceof BufferedFrameWriter)) return;
    this.#recordBufferBytes(frameBytes);
    this.#frames.isWritingThrough = false;
  }

  #recordBufferBytes(bytes: number): void {
    this.#recordedBufferBytes = bytes;
    this.writer.buffering(bytes);
  }

  /** Writes the last record, which includes the number of lost ones. Later records are ignored. */
  end(time: number, exitCode: number): void {
    this.#isBusy = true;
    this.#time = time;
    if (this.#gap !== null && this.#gap !== 'lost') this.#endGap(time);
    if (!this.#frames.close()) this.#startLosing();
    this.#discardFrames();
    this.#losses.end(this.#file, time, exitCode);
    this.#file.close();
    this.#frames.makeRoom(0);
  }

  #createFile(fileIndex: number): SegmentFile {
    const name = segmentFileName({ ...this.#location, fileIndex });
    return new SegmentFile(join(this.#location.folder, name), this.#location.runId, this.#mapping, this.#space);
  }

  #createFrames(): FrameWriter {
    const { output } = this.writer;
    if (this.#window !== undefined) {
      try {
        return new MappedFrameWriter(output, this.#file, this.#window);
      } catch {
        // The disk is full, or its file system does not support mapping.
        this.#file.release();
      }
    }
    return this.#createBuffer();
  }

  #createBuffer(): FrameWriter {
    return new BufferedFrameWriter(this.writer.output, this.#file, this.#shared?.buffer ?? new Uint8Array(frameBytes));
  }

  #openFrames(): void {
    this.#frames = this.#createFrames();
    this.#shareFrame();
  }

  /** Counts the following records, but does not write them. */
  #discardFrames(): void {
    this.#frames = new DiscardedFrameWriter(this.writer.output);
    this.#shareFrame();
  }

  /** Called after each start of a frame. */
  #shareFrame(): void {
    if (this.#shared === undefined) return;
    const { output } = this.writer;
    const records = output.total - output.count;
    const frameStart = this.#gap === 'lost' && this.#file.end === 0 ? -1 : this.#frames.frameStart;
    const { startNs } = this.#location;
    const { identity } = this.#file;
    this.#shared.position = { startNs, fileIndex: this.#fileIndex, identity, frameStart, records, lost: this.#losses.lost };
  }

  #ensureRoom(textBytes: number): void {
    const { output } = this.writer;
    if (output.length + textBytes <= output.limit) return;
    this.#fileBytes += output.length - output.frameAt;
    if (this.#gap === 'lost') this.#losses.continue(this.#file, this.#time);
    const hasRoom = this.#frames.makeRoom(textBytes);
    this.#shareFrame();
    if (hasRoom) return;
    if (this.#frames instanceof MappedFrameWriter) this.#switchToBuffering();
    else this.#startLosing();
    this.#ensureRoom(textBytes);
  }

  countSpots(count: number): void {
    this.#policy.countSpots(count);
  }

  /** Used if the next part of the file can't be mapped: the disk is full, or the file was deleted. */
  #switchToBuffering(): void {
    // Written into the last window, so that readers know about the buffer even if it is never written.
    this.#recordBufferBytes(frameBytes);
    this.#frames.close();
    this.#frames = this.#createBuffer();
  }

  /** Starts a gap because writing failed. Lost records are counted. */
  #startLosing(): void {
    this.#gap = 'lost';
    this.#retryAt = this.#time + retryIntervalNs;
    this.#losses.start(this.#file, this.#time);
    // Reports contain other sizes.
    this.#recordedBufferBytes = Number.NaN;
    this.#discardFrames();
  }

  /** Continues to write if that is possible again, for example because the user has deleted files. */
  #retry(time: number): void {
    if (time < this.#retryAt) return;
    requireStack();
    this.#retryAt = time + retryIntervalNs;
    if (!this.#file.hasSpace(retryBytes)) return;
    this.#losses.stop();
    this.#gap = null;
    this.#openFrames();
    this.#writeCheckpoint(time, true);
  }

  /** Starts a gap because the policy requires it. */
  #startGap(reason: GapReason, time: number): void {
    requireStack();
    this.#ensureRoom(0);
    this.writer.gapStart(time, codeOf(gapReasons, reason));
    if (!this.#frames.close()) return this.#startLosing();
    this.writer.startGap();
    this.#gap = reason;
    this.#discardFrames();
  }

  #endGap(time: number): void {
    requireStack();
    this.#gap = null;
    this.#openFrames();
    this.#writeCheckpoint(time, false);
  }

  #rotate(time: number): void {
    requireStack();
    // Once the next file exists, this one can expire by its time.
    this.#file.touch();
    const next = this.#createFile(this.#fileIndex + 1);
    if (!next.hasSpace(0)) {
      // Out of descriptors, or without the right to create files (`process.setuid`): the thread continues in the same file if it can.
      this.#fileStart = time;
      this.#fileBytes = 0;
      if (this.#gap === null && this.#policy.isFull(this.#frames.frameStart)) this.#startGap('noNewFile', time);
      return;
    }
    if (!this.#frames.close()) return this.#startLosing();
    this.#gap = null;
    this.#file.close();
    this.#fileIndex++;
    this.#fileBytes = 0;
    this.#file = next;
    this.#openFrames();
    this.writeHeader(time, this.#header);
    this.#writeCheckpoint(time, true);
    this.#policy.onRotate(this.#fileBytes);
  }

  /** @param all - repeats all definitions: the reader has a new file, or has missed some in an unknown order */
  #writeCheckpoint(time: number, all: boolean): void {
    this.checkpoints++;
    const counts = { records: this.writer.output.total, lost: this.#losses.lost };
    this.writer.writeCheckpoint(time, counts, all, (textBytes) => this.#ensureRoom(textBytes));
    this.#ensureRoom(0);
    const { bufferBytes } = this.#frames;
    if (bufferBytes !== this.#recordedBufferBytes) this.#recordBufferBytes(bufferBytes);
  }
}
