// The body of a response: collected and decompressed with bounded memory, and without blocking other requests.

import { promisify } from 'node:util';
import zlib from 'node:zlib';
import { splitFrames } from './zstdFrames.ts';

interface Decoder {
  now(sent: Buffer, options: { maxOutputLength: number }): Buffer;
  later(sent: Buffer, options: { maxOutputLength: number; chunkSize: number }): Promise<Buffer>;
}

const gzip = { now: zlib.gunzipSync, later: promisify(zlib.gunzip) };
const decoders = new Map<string, Decoder>([
  ['gzip', gzip],
  ['x-gzip', gzip],
  ['deflate', { now: zlib.inflateSync, later: promisify(zlib.inflate) }],
  ['raw', { now: zlib.inflateRawSync, later: promisify(zlib.inflateRaw) }],
  ['zstd', { now: zlib.zstdDecompressSync, later: promisify(zlib.zstdDecompress) }],
  ['br', { now: zlib.brotliDecompressSync, later: promisify(zlib.brotliDecompress) }],
]);
const maxBlockingBytes = 256_000;
export const emptyBody = Buffer.alloc(0);

export class Body {
  #buffer: Buffer = emptyBody;
  length = 0;

  /** Copies all chunks but the first. A chunk of one byte would keep its whole network buffer in memory. */
  append(chunk: Buffer): void {
    const length = this.length + chunk.length;
    if (this.length === 0) this.#buffer = chunk;
    else {
      if (length > this.#buffer.length) this.#buffer = Buffer.concat([this.#buffer], 2 * length);
      chunk.copy(this.#buffer, this.length);
    }
    this.length = length;
  }

  get bytes(): Buffer {
    return this.length === this.#buffer.length ? this.#buffer : this.#buffer.subarray(0, this.length);
  }
}

let previous: Promise<unknown> = Promise.resolve();

/** Undoes a list of encodings, such as "gzip, br". Rejects with a RangeError if the result is too large. */
export async function decompress(sent: Buffer, encodings: string, maxOutputLength: number): Promise<Buffer> {
  const names = encodings.match(/[^\s,]+/g)?.filter((name) => name !== 'identity') ?? [];
  if (names.length > 3) throw new Error('too many encodings');
  let body = sent;
  for (const name of names.reverse())
    body = await (name === 'zstd' ? decodeFrames(body, maxOutputLength) : decode(body, name, maxOutputLength));
  return body;
}

async function decodeFrames(sent: Buffer, maxOutputLength: number): Promise<Buffer> {
  const body = new Body();
  for (const frame of splitFrames(sent)) {
    body.append(await decode(frame, 'zstd', maxOutputLength));
    if (body.length > maxOutputLength) throw new RangeError('too large');
  }
  return body.bytes;
}

/** Large bodies take turns in the thread pool. */
async function decode(sent: Buffer, encoding: string, maxOutputLength: number): Promise<Buffer> {
  // Some servers send deflate without the header of zlib.
  const isRaw = encoding === 'deflate' && ((sent[0] & 0x0f) !== 8 || (sent[0] * 256 + sent[1]) % 31 !== 0);
  const decoder = decoders.get(isRaw ? 'raw' : encoding);
  if (decoder === undefined) throw new Error('unknown encoding');
  try {
    return decoder.now(sent, { maxOutputLength: Math.min(maxOutputLength, maxBlockingBytes) });
  } catch (error) {
    if (!(error instanceof RangeError)) throw error;
    const result = previous.then(() => decoder.later(sent, { maxOutputLength, chunkSize: maxBlockingBytes }));
    previous = result.catch(() => {});
    return result;
  }
}
