// Turns the bytes of a list into text: unpacks gzip, finds the encoding, and makes all line ends \n.

import { isAscii, isUtf8 } from 'node:buffer';
import { pipeline, Readable } from 'node:stream';
import { createGunzip } from 'node:zlib';
import { ListError, peek } from './rows.ts';

export type Bytes = AsyncIterable<Buffer>;

const peekAtStart = (bytes: Bytes) => peek(bytes, (chunks) => Buffer.concat(chunks).length >= 4);
/** The bytes of a character that may continue in the next chunk. */
const openEnd = /[\x80-\xff]{1,1000}$/;

export class Text {
  isPacked = false;
  /** Undefined while all characters have been ASCII. */
  encoding: string | undefined;
  #line = 1;

  constructor(encoding: string | undefined) {
    this.encoding = encoding;
  }

  async *read(source: Bytes): AsyncGenerator<string> {
    let { head, all } = await peekAtStart(source);
    this.isPacked = Buffer.concat(head).toString('hex', 0, 2) === '1f8b';
    if (this.isPacked) ({ head, all } = await peekAtStart(pipeline(Readable.from(all), createGunzip(), () => {})));
    const start = Buffer.concat(head).toString('hex', 0, 4);
    if (/^(504b0304|d0cf11e0)/.test(start)) throw new Error('this is a workbook or a ZIP archive. Save the list as CSV, or unpack it.');
    if (/^(fffe|..00..00)/.test(start)) this.encoding ??= 'UTF-16LE';
    if (/^(feff|00..00..)/.test(start)) this.encoding ??= 'UTF-16BE';
    let rest = '';
    for await (const decoded of this.encoding === undefined ? this.#detect(all) : this.#decode(all, this.encoding)) {
      const whole = rest + decoded;
      rest = /\r*$/.exec(whole.slice(-2))![0];
      const lines = whole.slice(0, whole.length - rest.length).replace(/\r(?:\r?\n)?/g, '\n');
      // Files that were joined have a byte order mark in the middle. Old programs end a file with Ctrl+Z.
      const text = lines.replaceAll('\ufeff', '').replaceAll('\x1a', '');
      if (text.includes('\0')) throw new ListError(this.#lineOf(text, text.indexOf('\0')), 'expected text, found binary data.');
      this.#line = this.#lineOf(text, text.length);
      yield text;
    }
    if (rest !== '') yield '\n';
  }

  async *#decode(chunks: Bytes, encoding: string): AsyncGenerator<string> {
    const decoder = new TextDecoder(encoding);
    const check = (text: string) => {
      if (text.includes('\ufffd')) throw new ListError(this.#lineOf(text, text.indexOf('\ufffd')), `this is not valid ${encoding}.`);
      return text;
    };
    for await (const chunk of chunks) yield check(decoder.decode(chunk, { stream: true }));
    yield check(decoder.decode());
  }

  async *#detect(chunks: Bytes): AsyncGenerator<string> {
    let rest: Buffer = Buffer.alloc(0);
    for await (const chunk of chunks) {
      const bytes = Buffer.concat([rest, chunk]);
      const end = bytes.length - (openEnd.exec(bytes.toString('latin1', Math.max(0, bytes.length - 1000)))?.[0].length ?? 0);
      // A long run of such bytes is cut where a character of UTF-8 starts.
      let cut = end;
      while (cut < bytes.length && cut < end + 3 && bytes.length - end === 1000 && bytes[cut] < 0xc0) cut++;
      rest = bytes.subarray(cut);
      yield this.#decodeUnknown(bytes.subarray(0, cut));
    }
    yield this.#decodeUnknown(rest);
  }

  /** What is not UTF-8 is Windows-1252, in which spreadsheets save, unless the bytes speak against it. */
  #decodeUnknown(bytes: Buffer): string {
    if (isAscii(bytes)) return bytes.toString('latin1');
    this.encoding ??= isUtf8(bytes) ? 'UTF-8' : 'Windows-1252';
    if (this.encoding === 'UTF-8' && isUtf8(bytes)) return bytes.toString();
    const raw = bytes.toString('latin1');
    for (const { 0: run, index } of raw.matchAll(/[\x80-\xff]+/g)) {
      const isRunUtf8 = isUtf8(Buffer.from(run, 'latin1'));
      if (this.encoding === 'UTF-8' ? isRunUtf8 : !isRunUtf8 && run.length < 4) continue;
      const cause = 'the file is neither all UTF-8 nor all Windows-1252. Save it as UTF-8, or name its encoding with --encoding.';
      throw new ListError(this.#lineOf(raw, index), cause);
    }
    // Without `stream`, Node.js 22 decodes Latin-1.
    return new TextDecoder('windows-1252').decode(bytes, { stream: true });
  }

  #lineOf(text: string, end: number): number {
    let line = this.#line;
    for (let index = text.indexOf('\n'); index !== -1 && index < end; index = text.indexOf('\n', index + 1)) line++;
    return line;
  }
}
