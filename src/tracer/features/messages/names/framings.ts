// Finds where the messages in the bytes of a stream end, and keeps the start of each for its name.

import { maxNamesPerWrite } from '../../../../model/trace/nodes.ts';
import { refuse } from '../../../base/refusals.ts';
import { nameInClone } from './cloneNames.ts';
import { type EngineIoLayer, layerOfRequest, nameInEngineIo } from './engineIoNames.ts';
import { endsJson, nameInSocketIo, startsJson, startsWithLength } from './jsonNames.ts';
import type { MessageNames } from './messageNames.ts';
import { nameInMqtt } from './mqttNames.ts';
import { nameInPacket } from './packetNames.ts';

/** Each unit of a string is one byte. */
export type Chunk = string | Uint8Array;

/** How the writes of a stream get their names if no framing finds its messages: by their first bytes, or only by their sender. */
export type WriteFormat = 'http' | 'packets' | 'opaque' | 'none';

/** `text`: a header of HTTP or of the Language Server Protocol. `header`: that of a frame, or a length. */
type Part = 'text' | 'header' | 'body' | 'line' | 'unknown';
type Protocol = 'lines' | 'bigEndian' | 'littleEndian' | 'contentLength' | 'upgrade' | 'websocket' | 'mqtt';

const maxTextBytes = 16_384;
const maxLineLength = 64;
const newline = 0x0a;
// Captured at startup, because the program may replace them.
const { fromCharCode } = String;
const indexInText: (text: string, part: string, from: number) => number = Function.prototype.call.bind(String.prototype.indexOf);
const sliceText: (text: string, start: number, end: number) => string = Function.prototype.call.bind(String.prototype.slice);
const writeText: (into: Uint8Array, text: string, at: number, maxBytes: number) => number = Function.prototype.call.bind(
  Buffer.prototype.latin1Write,
);
const { alloc } = Buffer;
const noBytes = alloc(0);
const indexInBytes: (bytes: Uint8Array, byte: number, from: number) => number = Function.prototype.call.bind(Buffer.prototype.indexOf);

/** The state of one direction of a stream. The first bytes decide its protocol. */
export class Framing {
  readonly #names: MessageNames;
  #protocol: Protocol | undefined;
  #part: Part = 'header';
  readonly #header: number[] = [];
  #head: Uint8Array | undefined;
  #headLength = 0;
  /** Of the body: the bytes that were seen, and those that are left. */
  #seen = 0;
  #left = 0;
  #isCompressed = false;
  /** Of a text: its length so far, the start of its current line in lower case, and whether it has announced a WebSocket. */
  #textBytes = 0;
  #line = '';
  #isWebSocket = false;
  #lastByte = 0;
  /** Whether the start of the current line was not seen. */
  #isPartial = false;
  #isSocketIo = false;
  /** Whether the last frame belongs to Socket.IO, but is no event. Its sender does not name it. */
  #isAttachment = false;
  #engineIo: EngineIoLayer = 'none';
  #endsInWrite = 0;
  /** Set if the last write has ended with a message whose name is poor. The caller then has to record it. */
  poorName: string | undefined;

  constructor(names: MessageNames, protocol?: 'mqtt') {
    this.#names = names;
    this.#protocol = protocol;
  }

  /** Whether it has started like HTTP, and has not become a WebSocket. */
  get isHttp(): boolean {
    return (this.#protocol === 'upgrade' || this.#protocol === 'websocket') && !this.#isWebSocket;
  }

  /** Set when the bytes fit no protocol. No further bytes need to be passed. */
  get isUnknown(): boolean {
    return this.#part === 'unknown';
  }

  /** To be called after bytes that were not seen. Only lines can be found again, from the next line end on. */
  skip(): void {
    if (this.#protocol === 'lines') this.#isPartial = true;
    else this.#part = 'unknown';
  }

  /** Records the names of the messages that end in a chunk. `offset`: of the chunk in its write, which has `total` bytes. */
  read(chunk: Chunk, offset: number, total: number): void {
    if (offset === 0) this.#endsInWrite = 0;
    this.poorName = undefined;
    for (let at = 0; at < chunk.length && this.#part !== 'unknown';) {
      if (this.#part === 'line') at = this.#readLine(chunk, at);
      else if (this.#part === 'body') at = this.#readBody(chunk, at);
      else if (this.#part === 'text') this.#readText(byteAt(chunk, at++));
      else this.#readHeader(byteAt(chunk, at++));
      // Some programs write one JSON value at a time, without line ends.
      const endsLine = this.#part === 'line' && (this.#lastByte === newline || (offset + at === total && endsJson(this.#lastByte)));
      if (endsLine || (this.#part === 'body' && this.#left === 0)) this.#endMessage(offset + at === total ? 0 : offset + at);
    }
    // A message that is too short to show a protocol, unless it is a length.
    if (this.#protocol === undefined && total < 4) this.poorName = '';
  }

  #readLine(chunk: Chunk, at: number): number {
    const found = typeof chunk === 'string' ? indexInText(chunk, '\n', at) : indexInBytes(chunk, newline, at);
    const end = found < 0 ? chunk.length : found + 1;
    this.#keep(chunk, at, end);
    this.#lastByte = byteAt(chunk, end - 1);
    return end;
  }

  #readBody(chunk: Chunk, at: number): number {
    const end = chunk.length - at < this.#left ? chunk.length : at + this.#left;
    this.#keep(chunk, at, end);
    this.#seen += end - at;
    this.#left -= end - at;
    return end;
  }

  #keep(chunk: Chunk, start: number, end: number): void {
    // The head of a message that continues in the next write is needed there.
    if (this.#endsInWrite >= maxNamesPerWrite && this.#protocol === 'lines' && end < chunk.length) return;
    const { headBytes } = this.#names;
    this.#head ??= alloc(headBytes);
    const head = this.#head;
    const header = this.#header;
    const mask = this.#protocol === 'websocket' && header[1]! >= 0x80 ? header.length - 4 : -1;
    let length = this.#headLength;
    if (mask < 0 && typeof chunk === 'string') {
      this.#headLength += writeText(
        head,
        start === 0 && end === chunk.length ? chunk : sliceText(chunk, start, end),
        length,
        headBytes - length,
      );
      return;
    }
    for (let at = start; at < end && length < headBytes; at++)
      head[length++] = byteAt(chunk, at) ^ (mask < 0 ? 0 : header[mask + ((this.#seen + at - start) & 3)]!);
    this.#headLength = length;
  }

  #endMessage(end: number): void {
    const head = this.#head;
    const length = this.#headLength;
    const isWebSocket = this.#protocol === 'websocket';
    const first = this.#header[0] ?? 0;
    const isPartial = this.#isPartial;
    this.#isPartial &&= this.#lastByte !== newline;
    this.#seen = this.#lastByte = 0;
    if (this.#header.length > 0) this.#header.length = 0;
    this.#part = this.#protocol === 'lines' ? 'line' : this.#protocol === 'contentLength' ? 'text' : 'header';
    // A further frame of the message follows.
    if (isWebSocket && first < 0x80) return;
    this.#headLength = 0;
    if (++this.#endsInWrite > maxNamesPerWrite) return refuse('details');
    if (isPartial || (isWebSocket && (first & 8) !== 0)) return;
    this.#names.begin();
    this.#isAttachment = this.#isSocketIo;
    const name = this.#nameOf(head ?? noBytes, length, first);
    this.poorName = end === 0 && !this.#isAttachment && this.#names.isPoor(name) ? name : undefined;
    if (this.poorName === undefined) this.#names.record(name, end);
  }

  /** `first`: the first byte of its header. */
  #nameOf(head: Uint8Array, length: number, first: number): string {
    if (this.#protocol === 'mqtt') return nameInMqtt(first, head, length, this.#names);
    if (length === 0 || this.#isCompressed) return '';
    if (this.#protocol !== 'websocket') return (head[0] === 0xff ? nameInClone : nameInPacket)(head, length, this.#names);
    const handshake = (first & 0x0f) === 1 ? nameInEngineIo(head, 0, length, this.#engineIo) : '';
    if (handshake !== '') {
      if (this.#engineIo === 'none') this.#engineIo = 'engine';
      return this.#names.asHandshake(handshake);
    }
    const name = nameInSocketIo(head, 0, length, this.#names);
    // The other frames of Socket.IO are attachments, which are data, or end the connection.
    this.#isSocketIo ||= name !== undefined;
    this.#isAttachment &&= name === undefined;
    return name ?? (this.#isSocketIo ? '' : nameInPacket(head, length, this.#names));
  }

  #readHeader(byte: number): void {
    const header = this.#header;
    header[header.length] = byte;
    if (this.#protocol === undefined) this.#recognize(header);
    else if (this.#protocol === 'websocket') this.#readFrameHeader(header);
    else if (this.#protocol === 'mqtt') this.#readPacketHeader(header);
    else if (header.length === 4) this.#startBody(lengthIn(header, 0, 4, this.#protocol === 'littleEndian'));
  }

  /** Five bytes tell a length before JSON from a text. */
  #recognize(header: number[]): void {
    if (header.length < 5) return;
    const big = lengthIn(header, 0, 4, false);
    const little = lengthIn(header, 0, 4, true);
    const start = fromCharCode(header[0]!, header[1]!, header[2]!, header[3]!, header[4]!);
    if (startsWithLength(header, header.length)) {
      this.#protocol = big <= little ? 'bigEndian' : 'littleEndian';
      this.#startBody(big <= little ? big : little);
      this.#readBody(start, 4);
    } else if (startsJson(header[0]!)) {
      this.#protocol = 'lines';
      this.#part = 'line';
      this.#keep(start, 0, start.length);
      this.#lastByte = header[4]!;
    } else if (start === 'Conte' || start === 'GET /' || start === 'HTTP/') {
      this.#protocol = start === 'Conte' ? 'contentLength' : 'upgrade';
      this.#part = 'text';
      this.#line = start.toLowerCase();
      header.length = 0;
    } else this.#part = 'unknown';
  }

  #readFrameHeader(header: readonly number[]): void {
    const opcode = header[0]! & 0x0f;
    const short = header[1]! & 0x7f;
    if ((opcode & 7) > 2 || (header[0]! & 0x30) !== 0) this.#part = 'unknown';
    const lengthBytes = short < 126 ? 0 : short === 126 ? 2 : 8;
    if (this.#part === 'unknown' || header.length < 2 + lengthBytes + (header[1]! >= 0x80 ? 4 : 0)) return;
    if (opcode === 1 || opcode === 2) this.#isCompressed = (header[0]! & 0x40) !== 0;
    this.#startBody(lengthBytes === 0 ? short : lengthIn(header, 2, lengthBytes, false));
  }

  /** The type, and a length of up to four bytes with seven bits each. */
  #readPacketHeader(header: readonly number[]): void {
    if (header.length > 5 || header[0]! < 0x10) this.#part = 'unknown';
    if (this.#part === 'unknown' || header.length < 2 || header[header.length - 1]! >= 0x80) return;
    let length = 0;
    for (let at = header.length - 1; at > 0; at--) length = length * 128 + (header[at]! & 0x7f);
    this.#startBody(length);
  }

  #readText(byte: number): void {
    if (++this.#textBytes > maxTextBytes) this.#part = 'unknown';
    if (byte > 0x20 && this.#line.length < maxLineLength) this.#line += fromCharCode(byte >= 0x41 && byte <= 0x5a ? byte | 0x20 : byte);
    if (byte !== newline) return;
    const line = this.#line;
    this.#line = '';
    if (line.startsWith('http/') && !line.startsWith('101', 8)) this.#part = 'unknown';
    if (line.startsWith('get /')) this.#engineIo = layerOfRequest(line);
    this.#isWebSocket ||= line === 'upgrade:websocket';
    if (line.startsWith('content-length:')) this.#left = Number(line.slice(15));
    if (line !== '') return;
    this.#textBytes = 0;
    if (this.#protocol === 'contentLength' && this.#left >= 0) this.#startBody(this.#left);
    else {
      this.#protocol = 'websocket';
      this.#part = this.#isWebSocket ? 'header' : 'unknown';
    }
  }

  #startBody(length: number): void {
    this.#part = 'body';
    this.#left = length;
  }
}

function byteAt(chunk: Chunk, at: number): number {
  return typeof chunk === 'string' ? chunk.charCodeAt(at) & 0xff : chunk[at]!;
}

function lengthIn(bytes: readonly number[], start: number, count: number, isLittleEndian: boolean): number {
  let length = 0;
  for (let at = 0; at < count; at++) length = length * 256 + bytes[start + (isLittleEndian ? count - 1 - at : at)]!;
  return length;
}
