// Buffers frames in memory and appends them to the segment file when they are full or old. Works without the native addon.

import { frameHeaderBytes } from '../../model/stored/segment.ts';
import type { ByteWriter } from '../../model/wire/byteWriter.ts';
import { type FrameWriter, frameBytes, reserveBytes } from './frameWriter.ts';
import type { SegmentFile } from './segmentFile.ts';

export class BufferedFrameWriter implements FrameWriter {
  readonly bufferBytes: number = frameBytes;
  readonly #output: ByteWriter;
  readonly #file: SegmentFile;
  readonly #buffer: Uint8Array;
  #hasFailed = false;
  #isWritingThrough = false;
  /** Offset in the current frame up to which its records are in the file. */
  #writtenEnd = frameHeaderBytes;

  /** `buffer`: {@link frameBytes} bytes. */
  constructor(output: ByteWriter, file: SegmentFile, buffer: Uint8Array) {
    this.#output = output;
    this.#file = file;
    this.#buffer = buffer;
    this.#beginFrame();
  }

  #beginFrame(): void {
    this.#buffer.fill(0, 0, frameHeaderBytes);
    this.#writtenEnd = frameHeaderBytes;
    this.#use(this.#buffer);
    this.#output.beginFrame(0, frameBytes - reserveBytes);
  }

  #use(bytes: Uint8Array): void {
    this.#output.writeInto(bytes, this.#isWritingThrough ? this.#writeRecord : 'none');
  }

  readonly #writeRecord = (): void => {
    const { bytes, length } = this.#output;
    if (this.#file.writeOpenFrame(bytes.subarray(0, length), this.#writtenEnd)) this.#writtenEnd = length;
  };

  /** Whether each record is also written at once, as in a mapped file. That takes three system calls. The file must have a frame. */
  get isWritingThrough(): boolean {
    return this.#isWritingThrough;
  }

  set isWritingThrough(value: boolean) {
    this.#isWritingThrough = value;
    this.#use(this.#output.bytes);
  }

  get frameStart(): number {
    return this.#output.bytes === this.#buffer ? this.#file.end : 0;
  }

  get hasUnwritten(): boolean {
    return this.#output.length > this.#writtenEnd && !this.#hasFailed;
  }

  makeRoom(textBytes: number): boolean {
    if (!this.flush()) return false;
    const output = this.#output;
    const needed = output.length + textBytes + reserveBytes;
    if (needed > output.bytes.length) {
      this.#use(new Uint8Array(needed));
      output.beginFrame(0, needed - reserveBytes);
    }
    return true;
  }

  flush(): boolean {
    const output = this.#output;
    if (output.isEmpty) return true;
    this.#hasFailed = !this.#file.append(output.bytes.subarray(0, output.closeFrame()));
    if (!this.#hasFailed) this.#beginFrame();
    return !this.#hasFailed;
  }

  close(): boolean {
    return this.flush();
  }
}
