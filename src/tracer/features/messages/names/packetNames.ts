// Finds the name of a message whose first bytes are known, but not its format: a datagram, a frame, a write or the body of a request.

import { maxNameLength } from '../../../../model/trace/nodes.ts';
import { layerOfRequest, nameInEngineIo } from './engineIoNames.ts';
import { announcesForm, nameInForm } from './formNames.ts';
import { answerInJson, nameInJson, nameInSocketIo, startsJson, startsWithLength, textOf } from './jsonNames.ts';
import type { MessageNames } from './messageNames.ts';
import { keywordOf } from './nameTexts.ts';
import { offerNumbers } from './textNumbers.ts';

/** Of a header before JSON, such as a length or an id. */
const maxHeaderBytes = 32;
/** Of the header of an HTTP message whose body is read. */
const maxHttpHeaderBytes = 2048;
const maxLineLength = 64;
const newline = 0x0a;

// Captured at startup, because the program may replace them.
const { isArray } = Array;
const { fromCharCode } = String;
const writeUtf8: (into: Uint8Array, text: string, at: number, maxBytes: number) => number = Function.prototype.call.bind(
  Buffer.prototype.utf8Write,
);
const scratch = Buffer.alloc(maxHttpHeaderBytes + 4096);

/** The first bytes of a text, a buffer or a list of both, and their number. They are valid until the next call. `step`: between chunks. */
export function headOf(
  data: unknown,
  { headBytes }: MessageNames,
  step = 1,
  extraBytes = 0,
): { readonly head: Uint8Array; readonly length: number } {
  const max = headBytes + extraBytes;
  const chunks = (isArray(data) ? data : [data]) as readonly (string | Uint8Array)[];
  let length = 0;
  for (let index = 0; index < chunks.length && length < max; index += step) {
    const chunk = chunks[index]!;
    if (typeof chunk === 'string') length += writeUtf8(scratch, chunk, length, max - length);
    else for (let at = 0; at < chunk.length && length < max; at++) scratch[length++] = chunk[at]!;
  }
  return { head: scratch, length };
}

/** As {@link nameInPacket}, for a text, a buffer or a list of both. */
export function nameInData(data: unknown, names: MessageNames, step = 1): string {
  const { head, length } = headOf(data, names, step);
  return nameInPacket(head, length, names);
}

/** JSON, a text that starts with a word in capitals, JSON after a header, or a text that the source spells. Empty if it has no name. */
export function nameInPacket(head: Uint8Array, length: number, names: MessageNames): string {
  if (length > 0 && startsJson(head[0]!)) return nameInJson(head, 0, length, names);
  if (!names.isThorough) return '';
  const keyword = keywordIn(head, length);
  const json = findJson(head, length);
  const inJson = json < 0 ? '' : nameInJson(head, json, length, names);
  if (inJson !== '') return inJson;
  const name = names.keywords.accepts(keyword) ? keyword : names.ofText(lineIn(head, length));
  if (name !== '' && json < 0) offerNumbers(head, length, names);
  return name;
}

/** Whether the first write of a stream shows that each write is such a message. */
export function isPacket(head: Uint8Array, length: number, names: MessageNames): boolean {
  if (startsWithLength(head, length)) return false;
  const keyword = keywordIn(head, length);
  if (keyword === '' && hasOtherFraming(head)) return false;
  if (keyword === '') return head[0] === 0x22 || findJson(head, length) > 0 || isNamedText(head, length, names);
  // The start of an upgrade to a WebSocket.
  return !'HTTP'.startsWith(keyword) && !'GET /'.startsWith(textOf(head, 0, length < 5 ? length : 5));
}

/** The first bytes of a header can be a word of the source too. */
function isNamedText(head: Uint8Array, length: number, names: MessageNames): boolean {
  const start = textOf(head, 0, length < 5 ? length : 5);
  return !'HTTP/'.startsWith(start) && !'Conte'.startsWith(start) && names.ofText(lineIn(head, length)) !== '';
}

/** A line of JSON, a command of Redis, or a header of the Language Server Protocol. */
function hasOtherFraming(head: Uint8Array): boolean {
  return startsJson(head[0]!) || head[0] === 0x2a || textOf(head, 0, 5) === 'Conte';
}

/** Whether the bytes start with the first line of an HTTP message. */
export function isHttp(head: Uint8Array, length: number): boolean {
  for (let at = 0; at + 6 < length && head[at] !== newline; at++)
    if (head[at] === 0x48 && (at === 0 || head[at - 1] === 0x20) && textOf(head, at, at + 7) === 'HTTP/1.') return true;
  return false;
}

/** Of a write with the header of an HTTP message and the start of its body, which is JSON, a form or a packet of Socket.IO. */
export function nameInHttp(data: unknown, step: number, names: MessageNames): string {
  const { head, length } = headOf(data, names, step, maxHttpHeaderBytes);
  if (!isHttp(head, length)) return '';
  let at = 3;
  while (at < length && (head[at] !== newline || head[at - 2] !== newline)) at++;
  const start = skipPacketLength(head, skipChunkSize(head, at + 1, length), length);
  const end = start + names.headBytes < length ? start + names.headBytes : length;
  // The methods with a form start with P. Some clients announce one for any body.
  if (names.readsForms && head[0] === 0x50 && start < end && !startsJson(head[start]!) && announcesForm(head, at)) {
    names.body = 'form';
    const isCut = end - start === names.headBytes || length === names.headBytes + maxHttpHeaderBytes;
    return joinNames(nameInForm(head, start, end, isCut, names), names.word);
  }
  const startsWithDigit = start < end && head[start]! >= 0x30 && head[start]! <= 0x39;
  const handshake = startsWithDigit ? nameInEngineIo(head, start, end, layerOfRequest(firstLineOf(head, length))) : '';
  if (handshake !== '') return names.asHandshake(handshake);
  const event = nameInSocketIo(head, start, end, names);
  if (event !== undefined) return event;

  // A response starts with `HTTP/1.1 2` if it has succeeded. Any other one is named by its status.
  const isResponse = head[0] === 0x48 && head[1] === 0x54;
  if (names.readsForms && (!isResponse || head[9] === 0x32)) names.body = isResponse ? 'answer' : 'request';
  if (head[start] === 0x7b || isCall(head, start, end)) {
    const name = nameInJson(head, start, end, names, length);
    if (name === '' && names.body === 'answer') names.word = answerInJson(head, start, end, names);
    return name || names.word;
  }
  const text = isResponse && names.body ? bareTextOf(head, start, end) : '';
  if (text !== '' && names.isWord('', text)) names.word = text;
  return names.word;
}

/** `NODE VOTE` for `type=NODE&purpose=VOTE`. The reader leaves out a first word that all requests of a route have. */
function joinNames(name: string, word: string): string {
  const joined = name === '' || name === word ? word : `${name} ${word}`;
  return word === '' || joined.length > maxNameLength ? name : joined;
}

/** The first line of a short body, without its quotes. */
function bareTextOf(head: Uint8Array, start: number, length: number): string {
  let end = start;
  while (end < length && head[end] !== 0x0d && head[end] !== newline) end++;
  const quotes = head[start] === 0x22 ? 1 : 0;
  return length - start > maxLineLength ? '' : textOf(head, start + quotes, end - quotes);
}

/** Its start, in lower case. */
function firstLineOf(head: Uint8Array, length: number): string {
  let line = '';
  for (let at = 0; at < length && at < maxLineLength && head[at] !== newline; at++) line += fromCharCode(head[at]!);
  return line.toLowerCase();
}

/** As in `["vote",{…}]`. Any other list in a body is data. */
function isCall(head: Uint8Array, start: number, end: number): boolean {
  let at = start;
  while (at < end && head[at] !== 0x2c) at++;
  return head[start] === 0x5b && at + 1 < end && head[at + 1] === 0x7b;
}

function skipChunkSize(head: Uint8Array, start: number, length: number): number {
  let at = start;
  while (at < length && ((head[at]! >= 0x30 && head[at]! <= 0x39) || (head[at]! >= 0x61 && head[at]! <= 0x66))) at++;
  return at > start && at < length && head[at] === 0x0d ? at + 2 : start;
}

/** Up to version 3, Engine.IO puts a length before each packet of a body: `16:`, or in binary a 0, one byte for each digit, and 255. */
function skipPacketLength(head: Uint8Array, start: number, length: number): number {
  const isBinary = head[start] === 0;
  const zero = isBinary ? 0 : 0x30;
  let at = start;
  while (at < length && head[at]! >= zero && head[at]! <= zero + 9) at++;
  return at > start && at < length && head[at] === (isBinary ? 0xff : 0x3a) ? at + 1 : start;
}

/** IPC puts a text in quotes. */
function keywordIn(head: Uint8Array, length: number): string {
  const start = head[0] === 0x22 ? 1 : 0;
  return head[start]! >= 0x41 && head[start]! <= 0x5a
    ? keywordOf(textOf(head, start, length < maxLineLength ? length : maxLineLength))
    : '';
}

/** The start of a text, without its quotes and its line end. */
function lineIn(head: Uint8Array, length: number): string {
  const start = head[0] === 0x22 ? 1 : 0;
  let end = start;
  while (end < length && end < maxLineLength && head[end] !== 0x0d && head[end] !== newline) end++;
  return textOf(head, start, start === 1 && head[end - 1] === 0x22 ? end - 1 : end);
}

/** The offset of `{"`; −1 if no header of a plausible length ends there. */
function findJson(head: Uint8Array, length: number): number {
  for (let at = 1; at <= maxHeaderBytes && at + 1 < length; at++) if (head[at] === 0x7b && head[at + 1] === 0x22) return at;
  return -1;
}
