// Follows a segment while its thread writes it. Also returns new records of the open frame.

import { closeSync, fstatSync, openSync, readSync } from 'node:fs';
import { TraceFormatError } from '../../model/errors.ts';
import {
  checkSegmentHeader,
  type Frame,
  type FrameHeader,
  frameHeaderBytes,
  readFrameHeader,
  segmentHeaderBytes,
} from '../../model/stored/segment.ts';

/** Threads never write longer frames, so a longer one means that the file is damaged. */
const maxFrameBytes = 256 << 20;

/** Frames are read in blocks of this size. A longer frame is read separately. */
const blockBytes = 256 << 10;

export interface NewFrames {
  /** Each has complete records. An open frame is returned in several parts. */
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
    const size = fstatSync(this.#file).size;
    if (this.#offset === 0 && !this.#readSegmentHeader(size)) return { frames, unread: 0 };
    const until = this.#offset + maxBytes;
    while (this.#offset < until) {
      const known = this.#readBlock(this.#offset, frameHeaderBytes);
      const header = known.length < frameHeaderBytes ? null : readFrameHeader(known, 0);
      this.#incompleteBytes = header === null && known.length < frameHeaderBytes ? known.length : 0;
      if (header === null || (header.isOpen && header.payloadBytes === this.#deliveredBytes)) return { frames, unread: 0 };
      if (!this.#readFrames(header, size, frames)) return { frames, unread: 0 };
    }
    return { frames, unread: Math.max(0, size - this.#offset) };
  }

  /** Returns false if the header is not complete yet. */
  #readSegmentHeader(size: number): boolean {
    if (size < segmentHeaderBytes) return false;
    const header = this.#readBlock(0, segmentHeaderBytes);
    // A mapped file is allocated before its header is written.
    if (header.every((byte) => byte === 0)) return false;
    checkSegmentHeader(header);
    this.#offset = segmentHeaderBytes;
    return true;
  }

  /** Reads the frame of this header and the closed frames after it in the same block. @returns whether to continue reading */
  #readFrames(first: FrameHeader, size: number, frames: Frame[]): boolean {
    const { payloadBytes } = first;
    if (payloadBytes > maxFrameBytes)
      throw new TraceFormatError('TRACE_DAMAGED', `byte ${this.#offset}: expected a frame, found one of more than 256 MB`);
    const bytes = this.#readBlock(this.#offset, Math.max(frameHeaderBytes + payloadBytes, Math.min(blockBytes, size - this.#offset)));
    for (let at = 0, header: FrameHeader | null = first; header !== null; ) {
      const start = at + frameHeaderBytes;
      const end = start + header.payloadBytes;
      if (end > bytes.length) {
        this.#incompleteBytes = at === 0 ? bytes.length : 0;
        return at > 0;
      }
      this.#deliver(header, bytes.subarray(start, end), frames);
      if (header.isOpen) return false;
      at = end;
      this.#offset += end - start + frameHeaderBytes;
      this.#deliveredBytes = 0;
      this.#deliveredRecords = 0;
      header = at + frameHeaderBytes <= bytes.length ? readFrameHeader(bytes, at) : null;
      // The header of an open frame must be read before its records, so both are read again.
      if (header?.isOpen) return true;
    }
    return true;
  }

  #deliver({ records, payloadBytes }: FrameHeader, payload: Uint8Array, frames: Frame[]): void {
    // A thread may pad a frame with zeros when it closes it.
    if (records > this.#deliveredRecords)
      frames.push({ records: records - this.#deliveredRecords, payload: payload.subarray(this.#deliveredBytes) });
    this.#deliveredBytes = payloadBytes;
    this.#deliveredRecords = records;
  }

  #readBlock(at: number, length: number): Uint8Array {
    const bytes = new Uint8Array(length);
    return bytes.subarray(0, readSync(this.#file, bytes, 0, length, at));
  }

  close(): void {
    closeSync(this.#file);
  }
}
