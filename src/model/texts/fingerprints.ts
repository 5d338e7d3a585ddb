// Fingerprints, by which the launcher finds a secret in recorded texts although no thread writes the secret down.
//
// A *fingerprint* is the length of a secret and hashes of it. For a secret of 20 characters, it is [20, hash of all, hash of the first 6,
// hash of the first 16]. The hashes of these *starts* find a secret of which a preview shows only a part. Their lengths are far apart, so
// that a long secret can't be guessed piece by piece. A secret is *late* if its thread learned it after writing some records.

import { unitAt } from '../wire/utf8.ts';

export type Fingerprint = readonly [length: number, whole: number, ...starts: number[]];

/** A shorter text is too likely to be something else as well. */
export const minSecretLength = 6;
export const startLengths: readonly number[] = [minSecretLength, 16, 32, 64];

// Captured at startup, because the traced program may replace it.
const { imul } = Math;

/** Starts the line of a late secret. It is followed by the number of records that the thread had written by then, as in `@120`. */
export const lateMark = '@';

/**
 * In the folder of a run. Each line is one secret: its number in the thread, 0 or a {@link lateMark}, and the fingerprints of its
 * spellings, after spaces.
 */
export function fingerprintFileName(pid: number, threadId: number): string {
  return `${pid}-${threadId}.fingerprints`;
}

/** Returns 30 bits of the FNV-1a hash of a part of a text. */
export function hashOfPart(text: string, start: number, length: number): number {
  let sum = 0x811c9dc5 ^ length;
  for (let at = start; at < start + length; at++) sum = imul(sum ^ unitAt(text, at), 0x01000193);
  return sum >>> 2;
}

/** Encodes the fingerprints of all spellings, separated by spaces. */
export function encodeFingerprints(spellings: readonly string[]): string {
  let encoded = '';
  for (const spelling of spellings) if (spelling.length >= minSecretLength) encoded += ` ${encodeFingerprint(spelling)}`;
  return encoded.slice(1);
}

/** Encodes the {@link Fingerprint} of a text as numbers, separated by commas. */
function encodeFingerprint(text: string): string {
  let encoded = `${text.length},${hashOfPart(text, 0, text.length)}`;
  for (let at = 0; at < startLengths.length && startLengths[at]! <= text.length; at++)
    encoded += `,${hashOfPart(text, 0, startLengths[at]!)}`;
  return encoded;
}

/** Returns null if the text is damaged. */
export function decodeFingerprint(encoded: string): Fingerprint | null {
  const [length = 0, whole = 0, ...starts] = encoded.split(',').map(Number);
  return Number.isInteger(length) && length >= minSecretLength && starts.length > 0 ? [length, whole, ...starts] : null;
}
