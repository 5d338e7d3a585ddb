// The forms in which a secret appears within other texts: as it is, in JSON, in a preview, in a URL or a form, and in Base64.
// Base64 is computed here, because the program can replace the methods of `Buffer`.

import { attempt } from '../attempt.ts';
import { unitAt } from '../wire/utf8.ts';

const letters = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789';
/** A preview shows less of a secret than this. */
const maxLength = 150;
// Captured at startup, because the traced program may replace them.
const { encodeURIComponent: encodeForUrl, decodeURIComponent: decodeFromUrl, escape: encodeSign, unescape: decodeToBytes } = globalThis;

/** The first one is the secret itself. */
export function spellingsOf(secret: string): readonly string[] {
  const start = secret.slice(0, maxLength);
  const inUrl = encodeForUrl(start.toWellFormed());
  // The console chooses quotes that it need not escape.
  const inConsole = start.replaceAll('\\', '\\\\');
  const spellings = new Set([secret, start, inUrl, toForm(inUrl), inConsole, JSON.stringify(start).slice(1, -1)]);
  for (const spelling of [...spellings]) spellings.add(escapeForPreview(spelling.slice(0, maxLength)));
  const bytes = decodeToBytes(inUrl);
  for (let firstBit = 0; firstBit < 6; firstBit += 2) {
    const digits = inBase64(bytes, firstBit, `${letters}+/`);
    spellings.add(digits).add(digits.replaceAll('+', '-').replaceAll('/', '_'));
  }
  return [...spellings];
}

export function escapeForPreview(text: string): string {
  return JSON.stringify(text).slice(1, -1).replaceAll('\\"', '"').replaceAll("'", "\\'");
}

/** As `URLSearchParams` encodes it. */
function toForm(inUrl: string): string {
  let inForm = inUrl.replaceAll('%20', '+');
  for (const sign of "!'()~") inForm = inForm.replaceAll(sign, encodeSign(sign));
  return inForm;
}

/** The digits that depend on these bytes alone. Where the first one starts depends on how many bytes precede them. */
function inBase64(bytes: string, firstBit: number, digits: string): string {
  let text = '';
  for (let bit = firstBit; bit + 6 <= bytes.length * 8; bit += 6) {
    const pair = (unitAt(bytes, bit >> 3) << 8) | unitAt(bytes, (bit >> 3) + 1);
    text += digits[(pair >> (10 - (bit & 7))) & 63];
  }
  return text;
}

/** Empty unless the digits stand for a text in UTF-8. */
export function decodeBase64(digits: string): string {
  const valueAt = (at: number): number => Math.max(0, `${letters}+/`.indexOf(digits[at] ?? 'A'));
  const length = digits.replaceAll('=', '').length;
  let inUrl = '';
  for (let bit = 0; bit + 8 <= length * 6; bit += 8) {
    const first = Math.floor(bit / 6);
    const pair = (valueAt(first) << 6) | valueAt(first + 1);
    const byte = (pair >> (4 - (bit % 6))) & 255;
    inUrl += `%${byte.toString(16).padStart(2, '0')}`;
  }
  return attempt(() => decodeFromUrl(inUrl)) ?? '';
}
