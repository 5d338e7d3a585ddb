// Records the names of the messages in a write to a socket, a pipe or an IPC channel.

import type { Stream } from '../streams.ts';
import { type Chunk, Framing } from './framings.ts';
import type { MessageNames } from './messageNames.ts';

const encode: (text: string) => Uint8Array = TextEncoder.prototype.encode.bind(new TextEncoder());
const { byteLength } = Buffer;
const { isArray } = Array;

/** `data`: a string, a buffer, or the chunks of `writev`. `start`, `bytes`: its place in the stream. */
export function nameWrite(names: MessageNames, stream: Stream, data: unknown, areBuffers: boolean, start: number, bytes: number): void {
  if (stream.framing === undefined && isPlainHttp(stream)) stream.framing = null;
  if (stream.framing === null) return;
  // After bytes that were not seen, only an IPC channel is known to be at the start of a message.
  const isInStep = start === stream.namedUntil;
  if (stream.identity?.transport === 'ipc' && !isInStep) stream.framing = new Framing(names);
  else if (stream.framing === undefined) stream.framing = isInStep ? new Framing(names) : null;
  else if (!isInStep) stream.framing.skip();
  const { framing } = stream;
  stream.namedUntil = start + bytes;
  if (framing === null) return;
  let offset = 0;
  if (!isArray(data)) offset = read(framing, data as Chunk, 0, bytes);
  else for (let at = 0; at < data.length; at += areBuffers ? 1 : 2) offset = read(framing, data[at], offset, bytes);
  // A string may have had another encoding than UTF-8.
  if (framing.isUnknown || offset !== bytes) stream.framing = null;
}

/** Saves reading the header of each connection of `node:http`. That of a WebSocket has `websocket` or `Sec-WebSocket-Key`. */
function isPlainHttp({ httpMessage }: Stream): boolean {
  const header = (httpMessage as { readonly _header?: unknown } | undefined)?._header;
  return typeof header === 'string' && !header.includes('ocket');
}

function read(framing: Framing, data: Chunk, offset: number, total: number): number {
  if (framing.isUnknown) return total;
  const chunk = typeof data !== 'string' || data.length === total || byteLength(data) === data.length ? data : encode(data);
  if (offset + chunk.length <= total) framing.read(chunk, offset, total);
  return offset + chunk.length;
}
