// Finds the name in the first bytes of a message in JSON, or of a packet of Socket.IO.

import { maxNameLength, type NodeState } from '../../../../model/trace/nodes.ts';
import { type Field, noRank } from './fields.ts';
import { type MessageNames, places, textsOfList } from './messageNames.ts';
import { type KnownNames, keywordOf } from './nameTexts.ts';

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
// Captured at startup, because the program may replace them.
const { fromCharCode } = String;
const decodeUtf8: (bytes: Uint8Array, start: number, end: number) => string = Function.prototype.call.bind(Buffer.prototype.utf8Slice);

export function startsJson(byte: number): boolean {
  return byte === openBrace || byte === openBracket;
}

/** Whether the first five bytes are a length in either byte order, followed by JSON or by the format of V8. */
export function startsWithLength(head: ArrayLike<number>, length: number): boolean {
  return length > 4 && (head[0] === 0 || head[3] === 0) && (startsJson(head[4]!) || head[4] === 0xff);
}

export function endsJson(byte: number): boolean {
  return byte === closeBrace || byte === closeBracket;
}

/** `length`: of the part of `head` that is known. `start`: of the JSON. `limit`: of what may be searched for values to offer. Empty if there is no name. */
export function nameInJson(head: Uint8Array, start: number, length: number, names: MessageNames, limit: number = length): string {
  if (start >= length || !startsJson(head[start]!)) return '';
  if (head[start] === openBrace) {
    const name = names.chosen(offerFields(head, start, length, names));
    if (names.isFirstNamed(name)) offerInnerData(head, start, limit, names);
    return name;
  }
  const first = isList(head, start, length) ? '' : quotedAt(head, start + 1, length);
  return names.chosen(nameOfCall(first, names.firstElements, 0, head, start, length, names));
}

/**
 * The word that is all that a reply says, as in `{"vote":"Yes"}`. One in capitals may have numbers and flags beside it.
 * Empty for any other object, which is data.
 */
export function answerInJson(head: Uint8Array, start: number, length: number, names: MessageNames): string {
  let field: Field | undefined;
  let text = '';
  let fieldCount = 0;
  let at = start + 1;
  for (let keyStart = 0, keyEnd = 0; at < length && head[at] !== closeBrace; at++) {
    if (startsJson(head[at]!)) return '';
    if (head[at] !== quote) continue;
    const from = at + 1;
    at = endOfText(head, from, length);
    if (head[skipSpaces(head, at + 1, length)] === colon) {
      keyStart = from;
      keyEnd = at;
      fieldCount++;
    } else if (field === undefined) {
      field = names.fields.at(head, keyStart, keyEnd);
      text = textOf(head, from, at);
    } else return '';
  }
  if (at >= length || !field?.isPlain || field.rank !== noRank) return '';
  return (fieldCount === 1 || keywordOf(text) === text) && names.isWord(field.key, text) ? text : '';
}

/** `first` if it can be a name. The fields of its arguments, as in `["vote",{…}]`, are read once, unless they are needed. */
function nameOfCall(
  first: string,
  known: KnownNames,
  maxSpaces: number,
  head: Uint8Array,
  start: number,
  length: number,
  names: MessageNames,
): string {
  const isNew = !known.has(first);
  if (!known.accepts(first, maxSpaces)) return '';
  const isEnvelope = names.isEnvelope(first);
  if (isEnvelope || names.hasChosenFields || (isNew && names.isThorough)) offerFields(head, start, length, names);
  return (isEnvelope && names.chosen()) || first;
}

/** Returns `result` or `error` for an answer of JSON-RPC, and otherwise an empty text. */
function offerFields(head: Uint8Array, start: number, length: number, names: MessageNames): string {
  let isRpc = false;
  let answer = '';
  let isInEnvelope = head[start] === openBracket;
  for (let at = start + 1, depth = 1; at < length && depth > 0; at++) {
    const byte = head[at]!;
    if (startsJson(byte)) depth++;
    else if (endsJson(byte)) depth--;
    if (byte !== quote) continue;
    const keyStart = at + 1;
    at = endOfText(head, keyStart, length);
    const place = depth === 1 ? places.top : depth === 2 && isInEnvelope ? places.envelope : places.elsewhere;
    if (place === places.elsewhere && !names.hasChosenFields) continue;
    const next = skipSpaces(head, at + 1, length);
    if (next >= length || head[next] !== colon) continue;
    const field = names.fields.at(head, keyStart, at);
    const value = skipSpaces(head, next + 1, length);
    if (depth === 1) isInEnvelope = field.isEnvelope && head[value] === openBrace && names.isThorough;
    if (depth === 1 && field.key === 'jsonrpc') isRpc = true;
    if (depth === 1 && (field.key === 'result' || field.key === 'error')) answer = field.key;
    if (!startsJson(head[value]!) && names.offer(field, names.reads(field, place) ? scalarAt(head, value, length) : undefined, place))
      break;
  }
  return isRpc ? answer : '';
}

/** At any depth, as `view` is in `{"params":{"signature":"…","data":{"view":1}}}`. */
function offerInnerData(head: Uint8Array, start: number, length: number, names: MessageNames): void {
  for (let at = start + 1; at < length; at++) {
    if (head[at] !== quote) continue;
    const keyStart = at + 1;
    at = endOfText(head, keyStart, length);
    const next = skipSpaces(head, at + 1, length);
    if (next >= length || head[next] !== colon) continue;
    const value = skipSpaces(head, next + 1, length);
    if (head[value] !== quote && !startsJson(head[value]!))
      names.offerData(names.fields.at(head, keyStart, at), scalarAt(head, value, length));
  }
}

function isList(head: Uint8Array, start: number, length: number): boolean {
  let texts = 0;
  for (let at = skipSpaces(head, start + 1, length); at < length && head[at] === quote;) {
    if (++texts === textsOfList) return true;
    at = skipSpaces(head, endOfText(head, at + 1, length) + 1, length);
    if (at >= length || head[at] !== comma) break;
    at = skipSpaces(head, at + 1, length);
  }
  return false;
}

/** An event such as `42/admin,7["chat message",…]`, or an acknowledgement. Undefined if it is neither. */
export function nameInSocketIo(head: Uint8Array, start: number, length: number, names: MessageNames): string | undefined {
  const type = length > start + 3 && head[start] === 0x34 ? fromCharCode(head[start + 1]!) : '';
  const hasAttachments = type === '5' || type === '6';
  if (type !== '2' && type !== '3' && !hasAttachments) return undefined;
  let at = hasAttachments ? skipDigits(head, start + 2, length) + 1 : start + 2;
  if (head[at] === slash) {
    while (at < length && head[at] !== comma) at++;
    at++;
  }
  at = skipDigits(head, at, length);
  if (at >= length || head[at] !== openBracket) return undefined;
  const event = type === '3' || type === '6' ? 'ack' : quotedAt(head, at + 1, length);
  const name = nameOfCall(event, names.events, maxNameLength, head, at, length, names);
  return name === event || name === '' ? names.byProtocol(name) : name;
}

/** Undefined unless it is short and complete. */
function scalarAt(head: Uint8Array, at: number, length: number): NodeState[string] | undefined {
  if (head[at] === quote) return quotedAt(head, at, length) || undefined;
  let end = at;
  while (end < length && head[end]! > space && head[end] !== comma && !endsJson(head[end]!)) end++;
  const text = end < length ? textOf(head, at, end) : '';
  return text === '' ? undefined : text === 'true' ? true : text === 'false' ? false : text === 'null' ? null : +text;
}

/** Empty unless a short, complete string follows. Escapes stay as they are. */
function quotedAt(head: Uint8Array, from: number, length: number): string {
  const at = skipSpaces(head, from, length);
  if (at >= length || head[at] !== quote) return '';
  const end = endOfText(head, at + 1, length);
  return end < length ? textOf(head, at + 1, end) : '';
}

/** Decodes UTF-8. Empty if there are more bytes than a name can have. */
export function textOf(head: Uint8Array, start: number, end: number): string {
  let text = '';
  for (let at = start; at < end && end - start <= 3 * maxNameLength; at++) {
    if (head[at]! >= 0x80) return decodeUtf8(head, start, end);
    text += fromCharCode(head[at]!);
  }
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
