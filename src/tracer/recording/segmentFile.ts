// A thread's segment file: keeps it open, appends frames, and reserves space after them, so that a loss can be reported on a full disk.

import { dirname } from 'node:path';
import { manifestFileName } from '../../model/contract/launch.ts';
import { frameHeaderBytes, segmentHeader, segmentHeaderBytes } from '../../model/stored/segment.ts';
import { fstatUnobserved, preserveStatValues } from '../base/fstatUnobserved.ts';
import { join } from '../base/joinPath.ts';
import { closeSync, ftruncateSync, readFileSync, writeSync } from '../base/originalFs.ts';
import type { DiskSpace } from './diskSpace.ts';
import { createSegment, type Descriptors, type FileIdentity, nodeDescriptors, reopenSegment } from './openSegment.ts';
import { openUntrusted } from './openUntrusted.ts';

/** Bytes that are allocated after the last frame of each segment. A disk block, so it usually needs no additional space. */
export const reservedFileBytes = 4096;
/** Each file may have this size, so that a thread can always say who it is, and that it has lost records. */
const minFileBytes = 4 * reservedFileBytes;
const notCreated: FileIdentity = { ino: -1, uid: -1 };
const zeros = new Uint8Array(reservedFileBytes);

/**
 * Keeps the file open, because the program may run out of descriptors, or give up the right to open it (`process.setuid`).
 * The file is opened by the first operation that needs it.
 */
export class SegmentFile {
  readonly #path: string;
  readonly #runId: string;
  readonly #descriptors: Descriptors;
  readonly #space: DiskSpace | undefined;
  /** The size up to which the file may grow. */
  #grantedBytes = minFileBytes;
  #descriptor = -1;
  #device = 0;
  identity: FileIdentity = notCreated;
  /** Offset after the last frame, a multiple of four. */
  end = 0;
  /** Whether the last attempt to write failed because the disk or the user's quota is full, or the run has had its share. */
  isDiskFull = false;

  constructor(path: string, runId: string, descriptors: Descriptors = nodeDescriptors, space?: DiskSpace) {
    this.#space = space;
    this.#path = path;
    this.#runId = runId;
    this.#descriptors = descriptors;
  }

  /**
   * Returns the descriptor, and opens the file again if the program has closed the descriptor, as daemons do.
   * @throws Error if the file can't be opened, or was deleted or replaced
   */
  open(): number {
    if (this.#isOpen()) return this.#descriptor;
    this.#descriptor = this.identity === notCreated ? this.#create() : reopenSegment(this.#path, this.identity, this.#descriptors);
    return this.#descriptor;
  }

  /** To be called before the file grows to this size. @throws Error if that would leave the program too little space */
  allowSize(bytes: number): void {
    if (bytes <= this.#grantedBytes) return;
    this.#space?.take(bytes - this.#grantedBytes);
    this.#grantedBytes = bytes;
  }

  #create(): number {
    if (!isRunFolder(dirname(this.#path), this.#runId)) throw new Error('The run has ended.');
    const descriptor = createSegment(this.#path, this.#descriptors);
    const { ino, uid, dev } = fstatUnobserved(descriptor);
    this.identity = { ino, uid };
    this.#device = dev;
    return descriptor;
  }

  #isOpen(): boolean {
    if (this.#descriptor < 0) return false;
    try {
      const { ino, dev, nlink } = fstatUnobserved(this.#descriptor);
      if (ino === this.identity.ino && dev === this.#device) {
        if (nlink > 0) return true;
        // The run has ended and its folder was deleted. An open file would keep its disk space.
        this.#descriptors.close(this.#descriptor);
      }
    } catch {
      // The program has closed the descriptor.
    }
    this.#descriptor = -1;
    return false;
  }

  /**
   * Appends a frame whose length is a multiple of four. If that fails, the file is unchanged. Never throws.
   * Its header comes last, because a reader can see the start of a write before its end, and would take the reserved zeros for records.
   * @param reserves - whether to reserve space after the frame again; if false, the frame may use the reserved space
   * @returns whether the frame was written
   */
  append(frame: Uint8Array, reserves = true): boolean {
    const isWritten = this.#attempt(() => {
      if (this.end === 0) this.#write(segmentHeader(), 0);
      const start = this.end === 0 ? segmentHeaderBytes : this.end;
      if (reserves) this.allowSize(start + frame.length + reservedFileBytes);
      this.#write(frame.subarray(frameHeaderBytes), start + frameHeaderBytes);
      if (reserves) this.#write(zeros, start + frame.length);
      this.#write(frame.subarray(0, frameHeaderBytes), start);
      this.end = start + frame.length;
    });
    if (!isWritten) this.release();
    return isWritten;
  }

  /**
   * Writes the open frame after the last one, where {@link append} later replaces it. Its header comes last, for readers. Never throws.
   * @param from - offset in the frame up to which it was written before
   * @returns whether it was written
   */
  writeOpenFrame(frame: Uint8Array, from: number): boolean {
    return this.#attempt(() => {
      this.allowSize(this.end + frame.length);
      if (frame.length > reservedFileBytes / 2) this.#write(zeros, this.end + frame.length);
      this.#write(frame.subarray(from), this.end + from);
      this.#write(frame.subarray(0, frameHeaderBytes), this.end);
    });
  }

  /** Whether there is space for at least `bytes` more. Never throws. */
  hasSpace(bytes: number): boolean {
    const isWritten = this.#attempt(() => {
      this.allowSize(this.end + bytes);
      this.#write(new Uint8Array(bytes), this.end);
    });
    this.release();
    return isWritten;
  }

  /** Updates the time of the last change, which writes to mapped pages don't. Never throws. */
  touch(): void {
    this.#attempt(() => this.#write(segmentHeader(), 0));
  }

  #attempt(write: () => void): boolean {
    try {
      this.open();
      write();
      return true;
    } catch (error) {
      const { code } = error as NodeJS.ErrnoException;
      this.isDiskFull = code === 'ENOSPC' || code === 'EDQUOT';
      return false;
    }
  }

  #write(bytes: Uint8Array, start: number): void {
    for (let at = 0; at < bytes.length;) at += writeSync(this.#descriptor, bytes, at, bytes.length - at, start + at);
  }

  /** Releases the space after the last frame, except for the reserved bytes, which become zeros. Never throws. */
  release(): void {
    this.#grantedBytes = Math.max(minFileBytes, this.end + reservedFileBytes);
    try {
      ftruncateSync(this.#descriptor, this.end === 0 ? 0 : this.end + reservedFileBytes);
      if (this.end > 0) this.#write(zeros, this.end);
    } catch {
      // The disk is full, or the file is not open.
    }
  }

  /** Closes the file after its last frame. Never throws. */
  close(): void {
    if (!this.#isOpen()) return;
    try {
      ftruncateSync(this.#descriptor, this.end);
      this.#descriptors.close(this.#descriptor);
    } catch {
      // Readers ignore the zeros at the end.
    }
    this.#descriptor = -1;
  }
}

/**
 * Finds out whether a folder still belongs to a run: a daemon can outlive its run, and a later run with the same `--out` has the same path.
 * Returns false if there is no manifest: a later run creates its folder before the manifest. Never throws.
 */
export function isRunFolder(folder: string, runId: string): boolean {
  try {
    const descriptor = openUntrusted(join(folder, manifestFileName));
    try {
      return preserveStatValues(() => readFileSync(descriptor, 'utf8')).includes(`"runId":${JSON.stringify(runId)}`);
    } finally {
      closeSync(descriptor);
    }
  } catch (error) {
    // After `process.setuid`, the manifest still belongs to root. Whether the folder can be used shows when a file is created.
    return (error as NodeJS.ErrnoException).code === 'EACCES';
  }
}
