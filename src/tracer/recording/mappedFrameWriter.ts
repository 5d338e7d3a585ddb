// Writes frames into memory-mapped pages of the segment file. Records are in the page cache immediately, so they survive a killed process.
//
//   file    header │ frame │ frame │ frame │ open frame ……│ zeros
//   windows └── 256 KiB ──┘└──────── 1 MiB ────────┘
//                          ┌──────── 1 MiB ───…
// The next window starts at the page in which the last frame ended. Its disk space is allocated before it is mapped, because a store
// into a page without disk space would kill the program (SIGBUS).

import { frameHeaderBytes, segmentHeader, segmentHeaderBytes } from '../../model/stored/segment.ts';
import type { ByteWriter } from '../../model/wire/byteWriter.ts';
import { type FileWindow, maxWindowBytes } from './fileWindow.ts';
import { type FrameWriter, frameBytes, reserveBytes } from './frameWriter.ts';
import { reservedFileBytes, type SegmentFile } from './segmentFile.ts';

/** A multiple of every platform's page size. */
const pageBytes = 65536;
const firstWindowBytes = 4 * pageBytes;

export class MappedFrameWriter implements FrameWriter {
  readonly bufferBytes = 0;
  readonly hasUnwritten = false;
  readonly #output: ByteWriter;
  readonly #file: SegmentFile;
  readonly #window: FileWindow;
  /** Offset of the window in the file. */
  #windowStart: number;
  #windowBytes = firstWindowBytes;

  /** Continues the file after its last frame. @throws Error if the file can't be mapped */
  constructor(output: ByteWriter, file: SegmentFile, window: FileWindow) {
    this.#output = output;
    this.#file = file;
    this.#window = window;
    const at = file.end % pageBytes;
    this.#windowStart = file.end - at;
    file.allowSize(this.#windowStart + firstWindowBytes);
    this.#use(window.map(file.open(), this.#windowStart, firstWindowBytes));
    if (file.end === 0) output.bytes.set(segmentHeader());
    this.#beginFrame(file.end === 0 ? segmentHeaderBytes : at);
  }

  #use(bytes: Uint8Array): void {
    // The launcher reads the file during writing. x86 keeps the order of stores; other CPUs need atomic stores for it.
    this.#output.writeInto(bytes, process.arch === 'x64' ? 'ordered' : 'unordered');
  }

  /** Offset in the window after which no frame may end. */
  get #windowEnd(): number {
    return this.#output.bytes.length - reservedFileBytes;
  }

  #beginFrame(at: number, needed = 0): void {
    const end = Math.min(at + frameBytes, this.#windowEnd);
    this.#output.beginFrame(at, Math.max(end - reserveBytes, at + needed));
  }

  get frameStart(): number {
    return this.#windowStart + this.#output.frameAt;
  }

  makeRoom(textBytes: number): boolean {
    const output = this.#output;
    const at = output.isEmpty ? output.frameAt : output.closeFrame();
    const needed = frameHeaderBytes + textBytes;
    if (at + needed + reserveBytes > this.#windowEnd) return this.#mapNextWindow(at, needed);
    this.#beginFrame(at, needed);
    return true;
  }

  /** Maps the next window and starts a frame in it. `at`: offset of that frame in the current window. */
  #mapNextWindow(at: number, needed: number): boolean {
    const pageStart = at - (at % pageBytes);
    const windowBytes = Math.min(this.#windowBytes * 4, maxWindowBytes);
    const neededEnd = at - pageStart + needed + reserveBytes + reservedFileBytes;
    const length = Math.max(windowBytes, Math.ceil(neededEnd / pageBytes) * pageBytes);
    try {
      this.#file.allowSize(this.#windowStart + pageStart + length);
      this.#use(this.#window.map(this.#file.open(), this.#windowStart + pageStart, length));
    } catch {
      // The reserved space has room for a last record, in which the caller reports the change.
      this.#beginFrame(at);
      return false;
    }
    this.#windowStart += pageStart;
    this.#windowBytes = windowBytes;
    this.#beginFrame(at - pageStart, needed);
    return true;
  }

  flush(): boolean {
    return true;
  }

  close(): boolean {
    const output = this.#output;
    this.#file.end = this.#windowStart + (output.isEmpty ? output.frameAt : output.closeFrame());
    this.#window.unmap();
    this.#file.release();
    return true;
  }
}
