// Finds the name in the first bytes of a serialized message: JSON, a packet of Socket.IO, or the format of V8.

import { maxNameLength } from '../../../model/trace/nodes.ts';
import { firstElement, type MessageNames, nameFields, socketIoEvent, textsOfList } from './messageNames.ts';

const quote = 0x22;
const backslash = 0x5c;
const colon = 0x3a;
const comma = 0x2c;
const slash = 0x2f;
const space = 0x20;
const openBrace = 0x7b;
const closeBrace = 0x7d;
const openBracket = 0x5b;
const closeBracket = 0x5d;
const { fromCharCode } = String;

export function startsJson(byte: number): boolean {
  return byte === openBrace || byte === openBracket;
}

export function endsJson(byte: number): boolean {
  return byte === closeBrace || byte === closeBracket;
}

/** `length`: of the part of `head` that is known. Only fields at the top level count. Empty if there is no name. */
export function nameInJson(head: Uint8Array, length: number, names: MessageNames): string {
  if (length === 0 || !startsJson(head[0]!)) return '';
  if (head[0] === openBracket) return nameInArray(head, length, names);
  const values = noValues();
  let isRpc = false;
  let answer = '';
  for (let at = 1, depth = 1; at < length && depth > 0; at++) {
    const byte = head[at]!;
    if (startsJson(byte)) depth++;
    else if (endsJson(byte)) depth--;
    if (byte !== quote) continue;
    const start = at + 1;
    at = endOfText(head, start, length);
    if (depth > 1) continue;
    const next = skipSpaces(head, at + 1, length);
    if (next >= length || head[next] !== colon) continue;
    const field = fieldAt(head, start, at);
    if (field >= 0) values[field] = quotedAt(head, next + 1, length);
    else if (equals(head, start, at, 'jsonrpc')) isRpc = true;
    else if (equals(head, start, at, 'result')) answer = 'result';
    else if (equals(head, start, at, 'error')) answer = 'error';
    if (field === 0 && names.accepts(0, values[0]!)) return values[0]!;
  }
  return firstAccepted(values, names) || (isRpc ? answer : '');
}

function nameInArray(head: Uint8Array, length: number, names: MessageNames): string {
  let texts = 0;
  for (let at = skipSpaces(head, 1, length); at < length && head[at] === quote; ) {
    if (++texts === textsOfList) return '';
    at = skipSpaces(head, endOfText(head, at + 1, length) + 1, length);
    if (at >= length || head[at] !== comma) break;
    at = skipSpaces(head, at + 1, length);
  }
  return firstText(head, 1, length, names, firstElement);
}

/** An event such as `42/admin,7["chat message",…]`, or an acknowledgement. Undefined if it is neither. */
export function nameInSocketIo(head: Uint8Array, length: number, names: MessageNames): string | undefined {
  const type = length > 3 && head[0] === 0x34 ? fromCharCode(head[1]!) : '';
  const hasAttachments = type === '5' || type === '6';
  if (type !== '2' && type !== '3' && !hasAttachments) return undefined;
  let at = hasAttachments ? skipDigits(head, 2, length) + 1 : 2;
  if (head[at] === slash) {
    while (at < length && head[at] !== comma) at++;
    at++;
  }
  at = skipDigits(head, at, length);
  if (at >= length || head[at] !== openBracket) return undefined;
  return type === '3' || type === '6' ? 'ack' : firstText(head, at + 1, length, names, socketIoEvent);
}

/** The format of `serialization: 'advanced'`. Reads the fields up to the first one that is not a scalar. */
export function nameInClone(head: Uint8Array, length: number, names: MessageNames): string {
  // After the version: `A` and a length for an array, `o` for an object.
  if (head[2] === 0x41 && head[3]! < 0x80) {
    let texts = 0;
    for (let at = 4; texts < textsOfList && at < length && head[at] === quote; at = skipScalar(head, at, length)) texts++;
    const first = texts < textsOfList ? clonedText(head, 4, length) : '';
    return names.accepts(firstElement, first) ? first : '';
  }
  const values = noValues();
  for (let at = 3; head[2] === 0x6f && at + 1 < length && head[at] === quote; ) {
    const value = at + 2 + head[at + 1]!;
    const field = fieldAt(head, at + 2, value);
    if (field >= 0) values[field] = clonedText(head, value, length);
    at = skipScalar(head, value, length);
  }
  return firstAccepted(values, names);
}

function clonedText(head: Uint8Array, at: number, length: number): string {
  const end = at + 2 + head[at + 1]!;
  return head[at] === quote && end <= length ? textOf(head, at + 2, end) : '';
}

/** Returns `length` if the value is of another kind. */
function skipScalar(head: Uint8Array, at: number, length: number): number {
  const tag = fromCharCode(head[at]!);
  if (tag === 'T' || tag === 'F' || tag === '0' || tag === '_') return at + 1;
  if (tag === 'N') return at + 9;
  if (tag === '"') return head[at + 1]! < 0x80 ? at + 2 + head[at + 1]! : length;
  if (tag !== 'I' && tag !== 'U') return length;
  let end = at + 1;
  while (end < length && head[end]! >= 0x80) end++;
  return end + 1;
}

/** One for each of `nameFields`. */
function noValues(): string[] {
  return ['', '', '', '', '', '', ''];
}

function firstAccepted(values: readonly string[], names: MessageNames): string {
  for (let field = 0; field < values.length; field++)
    if (values[field] !== '' && names.accepts(field, values[field]!)) return values[field]!;
  return '';
}

function firstText(head: Uint8Array, at: number, length: number, names: MessageNames, field: number): string {
  const text = quotedAt(head, at, length);
  return names.accepts(field, text) ? text : '';
}

/** Empty unless a short, complete string follows. */
function quotedAt(head: Uint8Array, from: number, length: number): string {
  const at = skipSpaces(head, from, length);
  if (at >= length || head[at] !== quote) return '';
  const end = endOfText(head, at + 1, length);
  return end < length ? textOf(head, at + 1, end) : '';
}

function textOf(head: Uint8Array, start: number, end: number): string {
  let text = '';
  if (end - start <= maxNameLength) for (let at = start; at < end; at++) text += fromCharCode(head[at]!);
  return text;
}

function endOfText(head: Uint8Array, start: number, length: number): number {
  let at = start;
  while (at < length && head[at] !== quote) at += head[at] === backslash ? 2 : 1;
  return at;
}

function skipSpaces(head: Uint8Array, start: number, length: number): number {
  let at = start;
  while (at < length && head[at]! <= space) at++;
  return at;
}

function skipDigits(head: Uint8Array, start: number, length: number): number {
  let at = start;
  while (at < length && head[at]! >= 0x30 && head[at]! <= 0x39) at++;
  return at;
}

function fieldAt(head: Uint8Array, start: number, end: number): number {
  for (let field = 0; field < nameFields.length; field++) if (equals(head, start, end, nameFields[field]!)) return field;
  return -1;
}

function equals(head: Uint8Array, start: number, end: number, text: string): boolean {
  if (end - start !== text.length) return false;
  for (let at = start; at < end; at++) if (head[at] !== text.charCodeAt(at - start)) return false;
  return true;
}
