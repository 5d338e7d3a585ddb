// Counts records without writing them, so that ids and times stay correct during a gap.

import { frameHeaderBytes } from '../../model/stored/segment.ts';
import type { ByteWriter } from '../../model/wire/byteWriter.ts';
import { type FrameWriter, frameBytes, reserveBytes } from './frameWriter.ts';

export class DiscardedFrameWriter implements FrameWriter {
  readonly bufferBytes = 0;
  readonly hasUnwritten = false;
  readonly frameStart = 0;
  readonly #output: ByteWriter;
  readonly #buffer = new Uint8Array(frameBytes);

  constructor(output: ByteWriter) {
    this.#output = output;
    this.makeRoom(0);
  }

  makeRoom(textBytes: number): boolean {
    const output = this.#output;
    const needed = frameHeaderBytes + textBytes + reserveBytes;
    output.writeInto(needed > frameBytes ? new Uint8Array(needed) : this.#buffer, 'none');
    output.beginFrame(0, output.bytes.length - reserveBytes);
    return true;
  }

  flush(): boolean {
    return true;
  }

  close(): boolean {
    return true;
  }
}
