// The interface for writing a thread's frames, with one implementation each for mapped, buffered and discarded frames.

import { maxFixedRecordBytes } from '../../model/wire/recordWriter.ts';

/** Bytes that every frame reserves after its {@link ByteWriter.limit}: for one record, and a pending one that must precede it. */
export const reserveBytes: number = 2 * maxFixedRecordBytes;

/** Size at which a frame is closed. Readers can't use the rest of a damaged one. */
export const frameBytes = 65536;

/** No method throws. */
export interface FrameWriter {
  /** Maximum bytes of records that exist only in memory, and are lost if the process is killed. */
  readonly bufferBytes: number;
  /** Whether a writer that buffers has been told to write each record at once. */
  readonly isWritingThrough?: boolean;
  /** Whether there are records that {@link flush} would probably write. False after it has failed. */
  readonly hasUnwritten: boolean;
  /** Offset of the current frame in the file; 0 if it is not in the file and not in the given buffer. */
  readonly frameStart: number;
  /**
   * Makes room for a record with `textBytes` bytes of text.
   * @returns false if this writer can't continue. Records that exist only in memory are then lost
   */
  makeRoom(textBytes: number): boolean;
  /**
   * Writes the records that exist only in memory. If that fails, keeps them for the next attempt.
   * @returns whether all records are written
   */
  flush(): boolean;
  /** Writes the last frame, as {@link flush}. The writer can't be used after it has succeeded. */
  close(): boolean;
}
