// Decodes the texts of records, and remembers the recent ones by their bytes.
//
// Most texts repeat, such as `GET /items` for each request. Comparing their bytes is several times faster than decoding them, and the same
// string keeps its hash for the maps of the replay. Each text has one slot, where it replaces the text before it.

import { cleanText } from '../texts/cleanText.ts';
import { decodeUtf8 } from './utf8.ts';

const slotBits = 12;
const slotCount = 1 << slotBits;
const maxBytes = 160;
const maxShortBytes = 12;

const lengths = new Uint8Array(slotCount);
/** Empty until the first text, because the page of a timeline has this module and reads no record. */
let contents = new Uint8Array(0);
const texts = new Array<string>(slotCount).fill('');

/** Without control characters, see {@link cleanText}. */
export function textAt(bytes: Uint8Array, start: number, length: number): string {
  if (length === 0) return '';
  if (length > maxBytes) return decode(bytes, start, length);
  const slot = slotOf(bytes, start, length);
  if (isInSlot(slot, bytes, start, length)) return texts[slot]!;
  const text = shortAscii(bytes, start, length) ?? decode(bytes, start, length);
  if (contents.length === 0) contents = new Uint8Array(slotCount * maxBytes);
  for (let at = 0; at < length; at++) contents[slot * maxBytes + at] = bytes[start + at]!;
  lengths[slot] = length;
  texts[slot] = text;
  return text;
}

/** From at most 16 of the bytes, starting with the last one, in which similar texts mostly differ. */
function slotOf(bytes: Uint8Array, start: number, length: number): number {
  const stride = 1 + (length >> 4);
  let hash = length;
  for (let at = length - 1; at >= 0; at -= stride) hash = Math.imul(hash ^ bytes[start + at]!, 0x9e3779b1);
  return hash >>> (32 - slotBits);
}

function isInSlot(slot: number, bytes: Uint8Array, start: number, length: number): boolean {
  if (lengths[slot] !== length) return false;
  const offset = slot * maxBytes;
  for (let at = 0; at < length; at++) if (contents[offset + at] !== bytes[start + at]) return false;
  return true;
}

function decode(bytes: Uint8Array, start: number, length: number): string {
  return cleanText(decodeUtf8(bytes.subarray(start, start + length)));
}

/** Several times faster than a decoder, as for numbers that all differ. Longer texts would be joined lazily, and take more memory. */
function shortAscii(bytes: Uint8Array, start: number, length: number): string | undefined {
  if (length > maxShortBytes) return undefined;
  let text = '';
  for (let at = start; at < start + length; at++) {
    const byte = bytes[at]!;
    if (byte < 0x20 || byte > 0x7e) return undefined;
    text += String.fromCharCode(byte);
  }
  return text;
}
