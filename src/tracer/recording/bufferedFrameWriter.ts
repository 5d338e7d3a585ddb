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

  /** `buffer`: {@link frameBytes} bytes. */
  constructor(output: ByteWriter, file: SegmentFile, buffer: Uint8Array) {
    this.#output = output;
    this.#file = file;
    this.#buffer = buffer;
    this.#beginFrame();
  }

  #beginFrame(): void {
    this.#buffer.fill(0, 0, frameHeaderBytes);
    this.#output.writeInto(this.#buffer, 'none');
    this.#output.beginFrame(0, frameBytes - reserveBytes);
  }

  get frameStart(): number {
    return this.#output.bytes === this.#buffer ? this.#file.end : 0;
  }

  get hasUnwritten(): boolean {
    return !this.#output.isEmpty && !this.#hasFailed;
  }

  makeRoom(textBytes: number): boolean {
    if (!this.flush()) return false;
    const output = this.#output;
    const needed = output.length + textBytes + reserveBytes;
    if (needed > output.bytes.length) {
      output.writeInto(new Uint8Array(needed), 'none');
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
