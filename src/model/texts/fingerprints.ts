// Fingerprints, by which the launcher finds a secret in recorded texts although no thread writes the secret down.
//
// The fingerprint of a text of 20 characters is [20, hash of all, hash of the first 6, hash of the first 16]. The starts find a secret of
// which a preview shows only a part. They are far apart, so that a long secret can't be guessed piece by piece.

import { unitAt } from '../wire/utf8.ts';

export type Fingerprint = readonly [length: number, whole: number, ...starts: number[]];

/** A shorter text is too likely to be something else as well. */
export const minSecretLength = 6;
export const startLengths: readonly number[] = [minSecretLength, 16, 32, 64];

// Captured at startup, because the traced program may replace it.
const { imul } = Math;

/** Before the number of records after which a thread has masked a secret of its environment itself. */
export const lateMark = '@';

/**
 * In the folder of a run. Each line is one secret: its number in the thread, 0 or a {@link lateMark}, and the fingerprints of its
 * spellings, after spaces.
 */
export function fingerprintFileName(pid: number, threadId: number): string {
  return `${pid}-${threadId}.fingerprints`;
}

/** 30 bits of FNV-1a. */
export function hashOfPart(text: string, start: number, length: number): number {
  let sum = 0x811c9dc5 ^ length;
  for (let at = start; at < start + length; at++) sum = imul(sum ^ unitAt(text, at), 0x01000193);
  return sum >>> 2;
}

/** With spaces between them. */
export function encodeFingerprints(spellings: readonly string[]): string {
  let encoded = '';
  for (const spelling of spellings) if (spelling.length >= minSecretLength) encoded += ` ${encodeFingerprint(spelling)}`;
  return encoded.slice(1);
}

/** The numbers of its {@link Fingerprint}, with commas. */
function encodeFingerprint(text: string): string {
  let encoded = `${text.length},${hashOfPart(text, 0, text.length)}`;
  for (let at = 0; at < startLengths.length && startLengths[at]! <= text.length; at++)
    encoded += `,${hashOfPart(text, 0, startLengths[at]!)}`;
  return encoded;
}

/** Null if it is damaged. */
export function decodeFingerprint(encoded: string): Fingerprint | null {
  const [length = 0, whole = 0, ...starts] = encoded.split(',').map(Number);
  return Number.isInteger(length) && length >= minSecretLength && starts.length > 0 ? [length, whole, ...starts] : null;
}
