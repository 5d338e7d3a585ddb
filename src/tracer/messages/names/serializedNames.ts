// Finds the name in the first bytes of a serialized message: JSON, a packet of Socket.IO, or the format of V8.

import { firstElement, type MessageNames, maxNameLength, nameFields } from './messageNames.ts';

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
  if (head[0] === openBracket) return firstText(head, 1, length, names, false);
  const values: (string | undefined)[] = [];
  let isRpc = false;
  let answer = '';
  for (let at = 1, depth = 1; at < length && depth > 0 && values[0] === undefined; at++) {
    const byte = head[at]!;
    if (startsJson(byte)) depth++;
    else if (endsJson(byte)) depth--;
    if (byte !== quote) continue;
    const start = at + 1;
    at = endOfText(head, start, length);
    const next = skipSpaces(head, at + 1, length);
    if (depth > 1 || next >= length || head[next] !== colon) continue;
    const field = fieldAt(head, start, at);
    if (field >= 0) values[field] = quotedAt(head, next + 1, length) || undefined;
    else if (equals(head, start, at, 'jsonrpc')) isRpc = true;
    else if (equals(head, start, at, 'result')) answer = 'result';
    else if (equals(head, start, at, 'error')) answer = 'error';
  }
  return firstAccepted(values, names) || (isRpc ? answer : '');
}

/** Also reads the events of Socket.IO, such as `42/admin,7["chat message",…]`, and their acknowledgements. */
export function nameInFrame(head: Uint8Array, length: number, names: MessageNames): string {
  if (length < 3 || head[0] !== 0x34) return nameInJson(head, length, names);
  if (head[1] === 0x33 || head[1] === 0x36) return 'ack';
  if (head[1] !== 0x32 && head[1] !== 0x35) return '';
  let at = 2;
  while (at < length && head[at] !== openBracket && head[at] !== slash) at++;
  if (head[at] === slash) while (at < length && head[at] !== comma) at++;
  while (at < length && head[at] !== openBracket) at++;
  return firstText(head, at + 1, length, names, true);
}

/** The format of `serialization: 'advanced'`. Reads the fields up to the first one that is not a scalar. */
export function nameInClone(head: Uint8Array, length: number, names: MessageNames): string {
  // After the version: `A` and a length for an array, `o` for an object.
  if (head[2] === 0x41 && head[3]! < 0x80) {
    const first = clonedText(head, 4, length);
    return names.accepts(firstElement, first) ? first : '';
  }
  const values: (string | undefined)[] = [];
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

function firstAccepted(values: readonly (string | undefined)[], names: MessageNames): string {
  for (let field = 0; field < values.length; field++) if (names.accepts(field, values[field] ?? '')) return values[field]!;
  return '';
}

function firstText(head: Uint8Array, at: number, length: number, names: MessageNames, allowsSpaces: boolean): string {
  const text = quotedAt(head, at, length);
  return names.accepts(firstElement, text, allowsSpaces) ? text : '';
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

function fieldAt(head: Uint8Array, start: number, end: number): number {
  for (let field = 0; field < firstElement; field++) if (equals(head, start, end, nameFields[field]!)) return field;
  return -1;
}

function equals(head: Uint8Array, start: number, end: number, text: string): boolean {
  if (end - start !== text.length) return false;
  for (let at = start; at < end; at++) if (head[at] !== text.charCodeAt(at - start)) return false;
  return true;
}
