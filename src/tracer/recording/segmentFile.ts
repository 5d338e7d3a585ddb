// A thread's segment file: keeps it open, appends frames, and reserves space after them, so that a loss can be reported on a full disk.

import { closeSync, constants, ftruncateSync, openSync, writeSync } from 'node:fs';
import { dirname } from 'node:path';
import { segmentHeader, segmentHeaderBytes } from '../../model/segment.ts';
import { fstatUnobserved } from '../fstatUnobserved.ts';
import { isRunFolder } from './isRunFolder.ts';

// Captured at startup, because the program may replace the functions of node:fs.
const file = { close: closeSync, open: openSync, stat: fstatUnobserved, truncate: ftruncateSync, write: writeSync };
const { O_CREAT, O_NOFOLLOW, O_RDWR } = constants;
/** The folder can belong to a user with fewer rights than this process: see userChange.ts. */
export const segmentFlags: number = O_RDWR | O_NOFOLLOW;

const lastStandardDescriptor = 2;

/** Bytes that are allocated after the last frame of each segment. A disk block, so it usually needs no additional space. */
export const reservedFileBytes = 4096;
const zeros = new Uint8Array(reservedFileBytes);

/** Opens and closes descriptors. */
export interface Descriptors {
  /** @throws Error if the file can't be opened */
  open(path: string, flags: number): number;
  close(descriptor: number): void;
}

/** Never uses descriptors 0 to 2: a program that closes a standard stream expects the next file that it opens to get that descriptor. */
const nodeDescriptors: Descriptors = {
  open(path, flags) {
    const descriptor = file.open(path, flags, 0o600);
    if (descriptor > lastStandardDescriptor) return descriptor;
    try {
      return nodeDescriptors.open(path, flags);
    } finally {
      file.close(descriptor);
    }
  },
  close: (descriptor) => file.close(descriptor),
};

/**
 * Keeps the file open, because the program may run out of descriptors, or give up the right to open it (`process.setuid`).
 * The file is opened by the first operation that needs it.
 */
export class SegmentFile {
  readonly #path: string;
  readonly #runId: string;
  readonly #descriptors: Descriptors;
  #descriptor = -1;
  #inode = 0;
  #device = 0;
  /** Offset after the last frame, a multiple of four. */
  end = 0;
  /** Whether the last attempt to write failed because the disk or the user's quota is full. */
  isDiskFull = false;

  constructor(path: string, runId: string, descriptors: Descriptors = nodeDescriptors) {
    this.#path = path;
    this.#runId = runId;
    this.#descriptors = descriptors;
  }

  /**
   * Returns the descriptor, and opens the file again if the program has closed the descriptor, as daemons do.
   * @throws Error if the file can't be opened, or was deleted
   */
  open(): number {
    if (this.#isOpen()) return this.#descriptor;
    if (this.end === 0 && !isRunFolder(dirname(this.#path), this.#runId)) throw new Error('The run has ended.');
    // Only a file without frames is created: a new file would lack the first frames of a deleted one.
    this.#descriptor = this.#descriptors.open(this.#path, this.end === 0 ? segmentFlags | O_CREAT : segmentFlags);
    const { ino, dev } = file.stat(this.#descriptor);
    this.#inode = ino;
    this.#device = dev;
    return this.#descriptor;
  }

  #isOpen(): boolean {
    if (this.#descriptor < 0) return false;
    try {
      const { ino, dev, nlink } = file.stat(this.#descriptor);
      if (ino === this.#inode && dev === this.#device) {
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
   * @param reserves - whether to reserve space after the frame again; if false, the frame may use the reserved space
   * @returns whether the frame was written
   */
  append(frame: Uint8Array, reserves = true): boolean {
    const isWritten = this.#attempt(() => {
      if (this.end === 0) this.#write(segmentHeader(), 0);
      const start = this.end === 0 ? segmentHeaderBytes : this.end;
      this.#write(frame, start);
      if (reserves) this.#write(zeros, start + frame.length);
      this.end = start + frame.length;
    });
    if (!isWritten) this.release();
    return isWritten;
  }

  /** Whether there is space for at least `bytes` more. Never throws. */
  hasSpace(bytes: number): boolean {
    const isWritten = this.#attempt(() => this.#write(new Uint8Array(bytes), this.end));
    this.release();
    return isWritten;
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
    for (let at = 0; at < bytes.length; ) at += file.write(this.#descriptor, bytes, at, bytes.length - at, start + at);
  }

  /** Releases the space after the last frame, except for the reserved bytes, which become zeros. Never throws. */
  release(): void {
    try {
      file.truncate(this.#descriptor, this.end === 0 ? 0 : this.end + reservedFileBytes);
      if (this.end > 0) this.#write(zeros, this.end);
    } catch {
      // The disk is full, or the file is not open.
    }
  }

  /** Closes the file after its last frame. Never throws. */
  close(): void {
    if (!this.#isOpen()) return;
    try {
      file.truncate(this.#descriptor, this.end);
      this.#descriptors.close(this.#descriptor);
    } catch {
      // Readers ignore the zeros at the end.
    }
    this.#descriptor = -1;
  }
}
