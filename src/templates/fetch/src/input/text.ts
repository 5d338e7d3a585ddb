// Turns the bytes of a list into text: unpacks gzip, decodes, and makes all line ends \n.

import { pipeline, Readable } from 'node:stream';
import { createGunzip } from 'node:zlib';
import { peek } from './rows.ts';

export type Bytes = AsyncIterable<Buffer>;

const gzipStart = '1f8b';

export class Text {
  isPacked = false;
  readonly encoding: string;

  constructor(encoding = 'UTF-8') {
    this.encoding = encoding;
  }

  async *read(source: Bytes): AsyncGenerator<string> {
    const { head, all } = await peek(source, (chunks) => Buffer.concat(chunks).length >= 2);
    this.isPacked = Buffer.concat(head).toString('hex', 0, 2) === gzipStart;
    const bytes = this.isPacked ? pipeline(Readable.from(all), createGunzip(), () => {}) : all;
    const decoder = new TextDecoder(this.encoding, { fatal: true });
    // The \r at the end of a chunk may belong to a \n in the next one.
    let rest = '';
    for await (const chunk of bytes) {
      const whole = rest + this.#decode(decoder, chunk);
      rest = /\r*$/.exec(whole.slice(-2))![0];
      const lines = whole.slice(0, whole.length - rest.length).replace(/\r(?:\r?\n)?/g, '\n');
      // Files that were joined have a byte order mark in the middle.
      yield lines.replaceAll('\ufeff', '');
    }
    // Throws if the last character is cut off.
    this.#decode(decoder);
    if (rest !== '') yield '\n';
  }

  #decode(decoder: InstanceType<typeof TextDecoder>, chunk?: Buffer): string {
    try {
      const text = decoder.decode(chunk, { stream: chunk !== undefined });
      if (!text.includes('\0')) return text;
    } catch {
      // Invalid bytes get the same advice as binary data.
    }
    throw new Error(
      `it is not ${this.encoding} text. Save the list as CSV in UTF-8, or name its encoding, as in --encoding windows-1252 or --encoding utf-16le.`,
    );
  }
}
