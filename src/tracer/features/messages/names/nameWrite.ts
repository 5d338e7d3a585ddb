// Records the names of the messages in a write to a socket, a pipe or an IPC channel.

import { ownerOf } from '../../../base/properties.ts';
import { refuse } from '../../../base/refusals.ts';
import { isService } from '../handleStamp.ts';
import type { Stream } from '../stream.ts';
import { type Chunk, Framing, type WriteFormat } from './framings.ts';
import type { MessageNames } from './messageNames.ts';
import { startsMqtt } from './mqttNames.ts';
import { headOf, isHttp, isPacket, nameInData, nameInHttp } from './packetNames.ts';

/** A larger body of HTTP is a document, and no message. */
const maxHttpBytes = 8192;

const encode: (text: string) => Uint8Array = TextEncoder.prototype.encode.bind(new TextEncoder());
const { byteLength } = Buffer;
const { isArray } = Array;

/** `data`: a string, a buffer, or the chunks of `writev`. `start`, `bytes`: its place in the stream. */
export function nameWrite(names: MessageNames, stream: Stream, data: unknown, areBuffers: boolean, start: number, bytes: number): void {
  const step = areBuffers ? 1 : 2;
  const isInStep = start === stream.namedUntil;
  stream.namedUntil = start + bytes;
  names.begin();
  // After bytes that were not seen, only an IPC channel is known to be at the start of a message.
  if (stream.framing === undefined || (!isInStep && stream.identity?.transport === 'ipc'))
    stream.framing = chooseFraming(names, stream, data, step, isInStep, bytes);
  else if (!isInStep && typeof stream.framing === 'object') stream.framing.skip();
  const { framing } = stream;
  let name = '';
  if (typeof framing === 'object') {
    const length = readChunks(framing, data, step, bytes);
    // A string may have had another encoding than UTF-8.
    if (framing.isUnknown || length !== bytes) stream.framing = framing.isHttp ? 'http' : 'opaque';
    if (framing.poorName === undefined && stream.framing === framing) return;
    name = framing.poorName ?? '';
  }
  if (!names.isThorough || stream.framing === 'none') return names.record(name, 0);
  if (stream.framing === 'http') {
    if (bytes > maxHttpBytes || !names.readsBodies) return refuse('details');
    const ofBody = nameInHttp(data, step, names);
    // Most answers of a busy server are `OK`, and count as without a name.
    if (ofBody === '' || (names.body === 'answer' && ofBody === names.word)) names.noteNamelessBody();
    return names.record(ofBody, 0);
  }
  if (framing === 'packets') name = nameInData(data, names, step);
  // A pipe has the output of a program, and the commands of a service have names of their own.
  const hasSender = names.isPoor(name) && stream.identity?.transport !== 'pipe' && !isService(stream.handle);
  // As a text, a line end has no content. The same byte in a buffer may be a message.
  if (hasSender && (data === '\n' || data === '\r\n')) return names.record(names.asHandshake('empty line'), 0);
  names.record(hasSender ? names.orSender(name, bytes, start === 0 ? (ownerOf(stream.handle) as object) : undefined) : name, 0);
}

function chooseFraming(
  names: MessageNames,
  stream: Stream,
  data: unknown,
  step: number,
  isInStep: boolean,
  bytes: number,
): Framing | WriteFormat {
  const transport = stream.identity?.transport;
  if (isPlainHttp(stream)) return 'http';
  if (!isInStep && transport !== 'ipc') return stream.httpMessage === undefined ? 'none' : 'http';
  if (!names.isThorough || transport === 'pipe') return new Framing(names);
  const { head, length } = headOf(data, names, step);
  if (startsMqtt(head, length, bytes)) return new Framing(names, 'mqtt');
  if (isHttp(head, length)) return head[0] === 0x47 || head[0] === 0x48 ? new Framing(names) : 'http';
  return isPacket(head, length, names) ? 'packets' : new Framing(names);
}

/** Saves reading the header of each connection of `node:http`. That of a WebSocket has `websocket` or `Sec-WebSocket-Key`. */
function isPlainHttp({ httpMessage }: Stream): boolean {
  const header = (httpMessage as { readonly _header?: unknown } | undefined)?._header;
  return typeof header === 'string' && !header.includes('ocket');
}

/** Returns the number of bytes. */
function readChunks(framing: Framing, data: unknown, step: number, total: number): number {
  if (!isArray(data)) return read(framing, data as Chunk, 0, total);
  let offset = 0;
  for (let at = 0; at < data.length; at += step) offset = read(framing, data[at], offset, total);
  return offset;
}

function read(framing: Framing, data: Chunk, offset: number, total: number): number {
  if (framing.isUnknown) return total;
  const chunk = typeof data !== 'string' || data.length === total || byteLength(data) === data.length ? data : encode(data);
  if (offset + chunk.length <= total) framing.read(chunk, offset, total);
  return offset + chunk.length;
}
