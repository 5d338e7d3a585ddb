// The secrets of all threads of a run: finds them in a text by their fingerprints, and gives each one number.
//
//     thread 0   line = 'k3Jx9Qw2'   token = '***1'                      '***1'   '***1'
//     thread 1   cookie = '***1'     text = 'got k3Jx9Qw2'        →      '***2'   'got ***'

import { entryOf } from '../../model/entryOf.ts';
import {
  decodeFingerprint,
  type Fingerprint,
  hashOfPart,
  lateMark,
  minSecretLength,
  startLengths,
} from '../../model/texts/fingerprints.ts';
import { mask } from '../../model/texts/secrets.ts';

/** The secrets that have the same first characters. Thousands of tokens can, so they are not compared one by one. */
interface Family {
  readonly lengths: Set<number>;
  /** By the hash of a start: the length of the longest secret that has it. */
  readonly starts: Map<number, number>;
}

const maxCachedTexts = 50_000;
/** From this length on, a name or a line of output may have been cut without an ellipsis. */
const minCutLength = 40;

export class RunSecrets {
  readonly #families = new Map<number, Family>();
  /** The keys of all spellings. */
  readonly #spellings = new Set<string>();
  /** By the key of a secret, and by a thread with its own number for it. */
  readonly #numbers = new Map<string, number>();
  readonly #maskedTexts = new Map<string, string>();
  #lastNumber = 0;

  get isEmpty(): boolean {
    return this.#spellings.size === 0;
  }

  /** `lines`: the content of the thread's file of fingerprints. */
  addThread(thread: string, lines: string): void {
    for (const line of lines.split('\n').slice(0, -1)) {
      const [ownNumber, ...encoded] = line.split(' ');
      const fingerprints = this.addSecret(encoded);
      if (ownNumber === '0' || ownNumber!.startsWith(lateMark)) continue;
      const ownKey = `${thread} ${ownNumber}`;
      const [plain] = fingerprints;
      this.#numbers.set(ownKey, this.#numberOf(plain === undefined ? ownKey : keyOf(plain[0], plain[1])));
    }
  }

  /** `encoded`: the fingerprints of its spellings. Returns those that are not damaged. */
  addSecret(encoded: readonly string[]): readonly Fingerprint[] {
    const fingerprints = encoded.map(decodeFingerprint).filter((each) => each !== null);
    for (const fingerprint of fingerprints) this.#add(fingerprint);
    this.#maskedTexts.clear();
    return fingerprints;
  }

  #add([length, whole, ...starts]: Fingerprint): void {
    const family = entryOf(this.#families, starts[0]!, (): Family => ({ lengths: new Set(), starts: new Map() }));
    family.lengths.add(length);
    for (const start of starts) family.starts.set(start, Math.max(length, family.starts.get(start) ?? 0));
    this.#spellings.add(keyOf(length, whole));
  }

  #numberOf(key: string): number {
    return entryOf(this.#numbers, key, () => ++this.#lastNumber);
  }

  /** Replaces the thread's own numbers of secrets in a preview by those of the run. */
  renumber(preview: string, thread: string): string {
    if (!preview.includes(mask)) return preview;
    return preview.replaceAll(/'\*{3}(\d+)'/g, (all, own: string) => {
      const number = this.#numbers.get(`${thread} ${own}`);
      return number === undefined ? all : `'${mask}${number}'`;
    });
  }

  /** A secret that stands alone in single quotes keeps its number. O(length). */
  mask(text: string): string {
    if (text.length < minSecretLength) return text;
    if (this.#maskedTexts.size >= maxCachedTexts) this.#maskedTexts.clear();
    return entryOf(this.#maskedTexts, text, () => this.#maskAll(text));
  }

  /** Keeps a secret of only letters, and any part of a path, because such a value of `--variables` can be a name in the code too. */
  maskUnlessWord(text: string): string {
    return this.#maskAll(text, /^[a-z]*$|[\\/]/i);
  }

  #maskAll(text: string, kept?: RegExp): string {
    let masked = '';
    let end = 0;
    for (let at = 0; at + minSecretLength <= text.length; at++) {
      const length = this.#lengthOfSecretAt(text, at);
      if (length === 0 || kept?.test(text.slice(at, at + length))) continue;
      // Secrets that overlap share one mask.
      if (at >= end) masked += text.slice(end, at) + this.#maskOf(text, at, length);
      end = Math.max(end, at + length);
    }
    return masked + text.slice(end);
  }

  #maskOf(text: string, at: number, length: number): string {
    const isAlone = text[at - 1] === "'" && text[at + length] === "'";
    const number = isAlone ? this.#numbers.get(keyOf(length, hashOfPart(text, at, length))) : undefined;
    return `${mask}${number ?? ''}`;
  }

  /** 0 if none starts here. */
  #lengthOfSecretAt(text: string, at: number): number {
    const family = this.#families.get(hashOfPart(text, at, minSecretLength));
    if (family === undefined) return 0;
    let longest = lengthOfCutSecret(text, at, family);
    for (const length of family.lengths) {
      if (length <= longest || at + length > text.length) continue;
      if (this.#spellings.has(keyOf(length, hashOfPart(text, at, length)))) longest = length;
    }
    return longest;
  }
}

function keyOf(length: number, hash: number): string {
  return `${length},${hash}`;
}

/** The length of the start of a secret that reaches from `at` to an ellipsis or to the end of the text, or 0. */
function lengthOfCutSecret(text: string, at: number, { starts }: Family): number {
  const ellipsis = text.indexOf('…', at);
  // A name such as `postgres` is complete, although a secret starts with it.
  if (ellipsis < 0 && text.length < minCutLength) return 0;
  const shown = (ellipsis < 0 ? text.length : ellipsis) - at;
  // The quote of a preview ends a text that was not cut.
  if (/(?<!\\)'/.test(text.slice(at, at + shown))) return 0;
  const compared = startLengths.findLast((length) => length <= shown);
  if (compared === undefined) return 0;
  const longestSecret = starts.get(hashOfPart(text, at, compared)) ?? 0;
  return longestSecret > shown ? shown : 0;
}
