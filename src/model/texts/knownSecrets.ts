// The secrets whose values this thread knows, and the search for them in a text.
//
// Most texts contain none, and a filter shows that without a search for each secret. It has a bit for every three adjacent characters
// among the first six of a secret. Wherever a secret is in a text, one of these groups starts at a multiple of four.

import { unitAt } from '../wire/utf8.ts';
import { minSecretLength } from './fingerprints.ts';

const groupLength = 3;
const stride = minSecretLength - groupLength + 1;
const filterSize = 1 << 14;
/** Fewer characters at the end of a text are the start of a secret by chance. */
const minStartLength = 3;

export class KnownSecrets {
  /** The longest first, because a secret can contain another. */
  readonly #spellings: string[] = [];
  readonly #filter = new Uint8Array(filterSize);

  add(spelling: string): void {
    if (spelling.length < minSecretLength || this.#spellings.includes(spelling)) return;
    const shorter = this.#spellings.findIndex((each) => each.length < spelling.length);
    this.#spellings.splice(shorter < 0 ? this.#spellings.length : shorter, 0, spelling);
    for (let at = 0; at < stride; at++) this.#filter[slotOf(spelling, at)] = 1;
  }

  mayBeIn(text: string): boolean {
    if (this.#spellings.length === 0) return false;
    for (let at = 0; at + groupLength <= text.length; at += stride) if (this.#filter[slotOf(text, at)] === 1) return true;
    return false;
  }

  /** The secrets that a text contains, the longest first. */
  findIn(text: string): readonly string[] {
    return this.#spellings.filter((spelling) => text.includes(spelling));
  }

  /** The length of the longest start of a secret with which a text ends, or 0. */
  lengthOfStartIn(text: string): number {
    let longest = 0;
    for (const spelling of this.#spellings) {
      const start = spelling.slice(0, minStartLength);
      let at = text.indexOf(start, text.length - spelling.length);
      while (at >= 0 && !spelling.startsWith(text.slice(at))) at = text.indexOf(start, at + 1);
      if (at >= 0) longest = Math.max(longest, text.length - at);
    }
    return longest;
  }
}

function slotOf(text: string, at: number): number {
  return (unitAt(text, at) * 1021 + unitAt(text, at + 1) * 61 + unitAt(text, at + 2)) & (filterSize - 1);
}
