// The standard output or error of a simulated command. It is a file, so all that a thread has printed can be read when its turn ends.

import { closeSync, openSync, readSync } from 'node:fs';
import { StringDecoder } from 'node:string_decoder';

const buffer = Buffer.allocUnsafeSlow(1 << 16);

export class OutputFile {
  readonly descriptor: number;
  /** The id of the parent's end of a pipe; null for the console. */
  readonly pipe: string | null;
  readonly #decoder: StringDecoder;
  #offset = 0;

  /** @throws the Node.js system error */
  constructor(path: string, pipe: string | null) {
    this.descriptor = openSync(path, 'a+', 0o600);
    this.pipe = pipe;
    this.#decoder = new StringDecoder(pipe === null ? 'utf8' : 'latin1');
  }

  /** What is new, in parts. */
  *read(): Generator<{ readonly pipe: string | null; readonly text: string }, void> {
    for (let length = buffer.length; length === buffer.length;) {
      length = readSync(this.descriptor, buffer, 0, buffer.length, this.#offset);
      this.#offset += length;
      if (length > 0) yield { pipe: this.pipe, text: this.#decoder.write(buffer.subarray(0, length)) };
    }
  }

  close(): void {
    closeSync(this.descriptor);
  }
}
