// Follows a segment while its thread writes it. Also returns new records of the open frame.

import { closeSync, fstatSync, openSync } from 'node:fs';
import { TraceFormatError } from '../../model/errors.ts';
import {
  checkSegmentHeader,
  type Frame,
  type FrameHeader,
  frameHeaderBytes,
  readFrameHeader,
  segmentHeaderBytes,
} from '../../model/stored/segment.ts';
import { readPart } from '../files/fileBytes.ts';
import { readHeaderAt } from './settledHeader.ts';

/** Threads never write longer frames, so a longer one means that the file is damaged. */
const maxFrameBytes = 256 << 20;

export interface NewFrames {
  /**
   * Each has complete records. An open frame is returned in several parts, whose last one may have only the padding. Together, the parts
   * have exactly the bytes of the finished file's frames, so a reader can continue in the packed trace at the same offset.
   */
  readonly frames: readonly Frame[];
  /** Approximate number of unread bytes, which may include space that the thread has allocated but not used. */
  readonly unread: number;
}

/** Keeps the file open, so that it can be read even after it was deleted. */
export class SegmentTail {
  readonly #file: number;
  /** Start of the next frame, or of the frame that has been returned in part. */
  #offset = 0;
  /** Bytes and records of that frame that have been returned. */
  #deliveredBytes = 0;
  #deliveredRecords = 0;
  #incompleteBytes = 0;

  /** @throws the Node.js system error if the file can't be opened */
  constructor(path: string) {
    this.#file = openSync(path, 'r');
  }

  /** Number of bytes after the last complete frame. */
  get incompleteBytes(): number {
    return this.#incompleteBytes;
  }

  /**
   * Reads about `maxBytes` further bytes. The returned frames remain valid.
   * @throws TraceFormatError if the file is not a segment or is damaged; the Node.js system error if it can't be read
   */
  read(maxBytes: number): NewFrames {
    const frames: Frame[] = [];
    if (!this.hasStarted()) return { frames, unread: 0 };
    const until = this.#offset + maxBytes;
    while (this.#offset < until) {
      const bytes = readHeaderAt(this.#file, this.#offset);
      this.#incompleteBytes = bytes.length < frameHeaderBytes ? bytes.length : 0;
      const header = bytes.length < frameHeaderBytes ? null : readFrameHeader(bytes, 0);
      if (header === null || !this.#readFrame(header, frames)) return { frames, unread: 0 };
    }
    return { frames, unread: Math.max(0, fstatSync(this.#file).size - this.#offset) };
  }

  /** Whether the header of the segment has been written. @throws like {@link read} */
  hasStarted(): boolean {
    if (this.#offset > 0) return true;
    const header = readHeaderAt(this.#file, 0);
    // A mapped file is allocated before its header is written.
    if (header.length < segmentHeaderBytes || header.every((byte) => byte === 0)) return false;
    checkSegmentHeader(header);
    this.#offset = segmentHeaderBytes;
    return true;
  }

  /** Adds what is new in the frame. @returns whether it is complete, so that another one may follow */
  #readFrame({ payloadBytes, records, isOpen }: FrameHeader, frames: Frame[]): boolean {
    if (payloadBytes > maxFrameBytes)
      throw new TraceFormatError('TRACE_DAMAGED', `byte ${this.#offset}: expected a frame, found one of more than 256 MB`);
    // A header that lies on two pages is written in two steps, and has no count between them.
    if (records === 0) return false;
    const known = frameHeaderBytes + this.#deliveredBytes;
    const newBytes = payloadBytes - this.#deliveredBytes;
    if (newBytes > 0) {
      const payload = readPart(this.#file, this.#offset + known, newBytes);
      if (payload.length < newBytes) {
        this.#incompleteBytes = known + payload.length;
        return false;
      }
      // The thread stores the count before the length, so a record can be counted in the part before its own.
      frames.push({ records: Math.max(0, records - this.#deliveredRecords), payload });
      this.#deliveredBytes = payloadBytes;
      this.#deliveredRecords = records;
    }
    if (isOpen) return false;
    this.#offset += frameHeaderBytes + payloadBytes;
    this.#deliveredBytes = 0;
    this.#deliveredRecords = 0;
    return true;
  }

  close(): void {
    closeSync(this.#file);
  }
}
