// Turns what a program writes to a socket into bytes, without using the pool of buffers that the program would notice.

import { apply } from '../../base/intrinsics.ts';

export interface BytesListener {
  /** The bytes are valid only during the call. */
  written(bytes: Buffer, length: number): void;
}

// Captured at startup, because the program may replace them.
const { alloc, byteLength } = Buffer;
const { write } = Buffer.prototype;

const scratchBytes = 16_384;
let scratch: Buffer | undefined;

/** Takes the arguments of Node's `Socket._writeGeneric`. */
export function visitWrittenBytes(isList: boolean, data: unknown, encoding: unknown, listener: BytesListener): void {
  if (!isList) return visitChunk(data, encoding, listener);
  const chunks = data as readonly { readonly chunk: unknown; readonly encoding: unknown }[];
  for (let at = 0; at < chunks.length; at++) visitChunk(chunks[at]!.chunk, chunks[at]!.encoding, listener);
}

function visitChunk(chunk: unknown, encoding: unknown, listener: BytesListener): void {
  if (typeof chunk !== 'string') return listener.written(chunk as Buffer, (chunk as Buffer).length);
  scratch ??= alloc(scratchBytes);
  const bytes = chunk.length * 3 <= scratchBytes ? scratch : alloc(byteLength(chunk, encoding as BufferEncoding));
  listener.written(bytes, apply(write, bytes, [chunk, encoding]));
}
