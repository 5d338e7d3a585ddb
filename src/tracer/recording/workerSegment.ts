// Completes the segment of a worker that was terminated: its creator writes the records in the worker's buffer, and the last record.

import { segmentFileName } from '../../model/contract/launch.ts';
import { type FrameHeader, frameHeaderBytes, readFrameHeader, writeFrameHeader } from '../../model/stored/segment.ts';
import { RecordWriter } from '../../model/wire/recordWriter.ts';
import { join } from '../base/joinPath.ts';
import { closeSync, ftruncateSync, readSync, writeSync } from '../base/originalFs.ts';
import { frameBytes } from './frameWriter.ts';
import { type FileIdentity, nodeDescriptors, reopenSegment } from './openSegment.ts';

/** Undefined if the thread has no shared memory (`--enable-sharedarraybuffer-per-context`). */
const SharedMemory: typeof SharedArrayBuffer | undefined = globalThis.SharedArrayBuffer;

/** Where a worker writes its records. */
export interface FramePosition {
  readonly startNs: number;
  readonly fileIndex: number;
  readonly identity: FileIdentity;
  /** Offset of the current frame in the file; 0 if the segment can't be completed, −1 if the worker can't write any records. */
  readonly frameStart: number;
  /** Number of the thread's records before the frame, and of lost ones among them. */
  readonly records: number;
  readonly lost: number;
}

const positionBytes = 64;
const lastFrameBytes = 256;

/** Memory that a worker shares with its creator: the position of its current frame and, if it is buffered, the frame. */
export class WorkerSegment {
  readonly memory: SharedArrayBuffer;
  readonly #position: Float64Array;
  /** Buffer for the frames of the worker. */
  readonly buffer: Uint8Array;

  constructor(memory: SharedArrayBuffer) {
    this.memory = memory;
    this.#position = new Float64Array(memory, 0, 7);
    this.buffer = new Uint8Array(memory, positionBytes, frameBytes);
  }

  get position(): FramePosition {
    const position = this.#position;
    const identity = { ino: position[5]!, uid: position[6]! };
    return {
      startNs: position[0]!,
      fileIndex: position[1]!,
      identity,
      frameStart: position[2]!,
      records: position[3]!,
      lost: position[4]!,
    };
  }

  /** Called by the worker when it has started a frame. */
  set position({ startNs, fileIndex, identity, frameStart, records, lost }: FramePosition) {
    const position = this.#position;
    position[0] = startNs;
    position[1] = fileIndex;
    position[2] = frameStart;
    position[3] = records;
    position[4] = lost;
    position[5] = identity.ino;
    position[6] = identity.uid;
  }

  /**
   * Called by the creator when the worker has ended. The worker may have been terminated at any point, also between writing a frame and
   * starting the next one. The frame is then written a second time, to the same position.
   * @returns whether the worker could write records
   * @throws Error if the file can't be written, or was replaced
   */
  complete(folder: string, threadId: number, time: number, exitCode: number): boolean {
    const { frameStart, lost, identity, ...before } = this.position;
    if (frameStart <= 0) return frameStart === 0;
    const path = join(folder, segmentFileName({ ...before, pid: process.pid, threadId }));
    const descriptor = reopenSegment(path, identity, nodeDescriptors);
    try {
      const buffered = readFrameHeader(this.buffer, 0);
      if (buffered !== null) writeSync(descriptor, this.buffer, 0, frameHeaderBytes + buffered.payloadBytes, frameStart);
      const { end, records } = closeFrames(descriptor, frameStart);
      const last = encodeEnd(time, before.records + records, lost, exitCode);
      writeSync(descriptor, last, 0, last.length, end);
      ftruncateSync(descriptor, end + last.length);
      return true;
    } finally {
      closeSync(descriptor);
    }
  }
}

/** For a worker that is about to start. Returns undefined if that is not possible. */
export function createWorkerSegment(): WorkerSegment | undefined {
  return SharedMemory && new WorkerSegment(new SharedMemory(positionBytes + frameBytes));
}

/** Closes the last frame. Returns its end, and the number of records in the frames from `start` on. */
function closeFrames(descriptor: number, start: number): { readonly end: number; readonly records: number } {
  let end = start;
  let records = 0;
  const bytes = new Uint8Array(frameHeaderBytes);
  for (let header: FrameHeader | null = null; header?.isOpen !== true;) {
    bytes.fill(0);
    readSync(descriptor, bytes, 0, frameHeaderBytes, end);
    header = readFrameHeader(bytes, 0);
    if (header === null) break;
    const unpaddedEnd = end + frameHeaderBytes + header.payloadBytes;
    const paddedBytes = Math.ceil(header.payloadBytes / 4) * 4;
    if (header.isOpen) {
      writeSync(descriptor, new Uint8Array(4), 0, 4, unpaddedEnd);
      writeFrameHeader(bytes, 0, paddedBytes, header.records);
      writeSync(descriptor, bytes, 0, frameHeaderBytes, end);
    }
    end += frameHeaderBytes + paddedBytes;
    records += header.records;
  }
  return { end, records };
}

/** The checkpoint contains the time, because the time of the worker's last record is unknown here. */
function encodeEnd(time: number, records: number, lost: number, exitCode: number): Uint8Array {
  const writer = new RecordWriter(lastFrameBytes);
  const nothing = { strings: 0, sites: 0, shared: 0, series: 0, tasks: 0, task: 0, promises: 0, asyncId: 0, endpoints: 0 };
  writer.checkpoint(time, { records, lost, ...nothing });
  writer.end(time, exitCode, lost);
  return writer.output.bytes.subarray(0, writer.output.closeFrame());
}
