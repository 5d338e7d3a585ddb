// The previews of strings: quoted, shortened and masked, with a number that tells apart those with the same preview.

import { hashOfPart, minSecretLength } from '../../../model/texts/fingerprints.ts';
import { mask } from '../../../model/texts/secrets.ts';
import { escapeForPreview } from '../../../model/texts/spellings.ts';
import { unitAt } from '../../../model/wire/utf8.ts';
import { slice } from './realm.ts';
import type { SecretValues } from './secretValues.ts';

/** Only the start of a longer text is searched for secrets, which is more than a preview shows. */
const maxReadLength = 400;
/** Reading a string makes V8 join its parts, which would be quadratic for one that grows. */
const maxJoinedLength = 100_000;
/** A longer text can be a slice, which keeps a large string alive. So the cache has few slots for those. */
const maxCopiedLength = 12;
const shortSlots = 1024;
const cacheSlots = shortSlots + 16;
/** Hashing a longer text takes microseconds, so the hashes of the last ones are kept. */
const minLongLength = 2048;
const longSlots = 8;

interface Cached extends Pick<TextPreviews, 'identity' | 'isMasked'> {
  readonly text: string;
  readonly maxLength: number;
  readonly preview: string;
  readonly secrets: number;
}

export class TextPreviews {
  /** Of the last preview: 0 if it is the whole text as it is. */
  identity = 0;
  isMasked = false;
  readonly #secrets: SecretValues;
  readonly #cache: (Cached | undefined)[] = new Array(cacheSlots).fill(undefined);
  readonly #longTexts: ({ readonly text: string; readonly hash: number } | undefined)[] = new Array(longSlots).fill(undefined);

  constructor(secrets: SecretValues) {
    this.#secrets = secrets;
  }

  /** A text mostly passes through several spots, and searching it for secrets takes long. */
  of(text: string, maxLength: number, isSecret: boolean): string {
    if (isSecret || text.length < minSecretLength || text.length > maxJoinedLength) return this.#create(text, maxLength, isSecret);
    const slot = slotOf(text, maxLength);
    const known = this.#cache[slot];
    if (known?.text === text && known.maxLength === maxLength && known.secrets === this.#secrets.count) {
      this.identity = known.identity;
      this.isMasked = known.isMasked;
      return known.preview;
    }
    const preview = this.#create(text, maxLength, false);
    this.#cache[slot] = { text, maxLength, preview, identity: this.identity, isMasked: this.isMasked, secrets: this.#secrets.count };
    return preview;
  }

  #create(text: string, maxLength: number, isSecret: boolean): string {
    const { length } = text;
    this.identity = length;
    this.isMasked = false;
    if (length > maxJoinedLength) return `string(${length})`;
    const secret = this.#secrets.numberOf(text, isSecret);
    const start = length > maxReadLength ? slice(text, 0, maxReadLength) : text;
    const masked = secret === 0 ? this.#secrets.maskWithin(start) : mask;
    this.isMasked = masked !== start;
    const shown = masked.length > maxLength ? `${slice(masked, 0, maxLength)}…` : masked;
    const escaped = isPlain(shown) ? shown : escapeForPreview(shown);
    // A hash of a secret would allow guessing it.
    this.identity = this.isMasked ? secret || this.#secrets.distinguish(text) : escaped === text ? 0 : this.#hash(text);
    return secret === 0 ? `'${escaped}'` : `'${mask}${secret}'`;
  }

  #hash(text: string): number {
    if (text.length < minLongLength) return hash(text);
    const slot = text.length % longSlots;
    if (this.#longTexts[slot]?.text !== text) this.#longTexts[slot] = { text, hash: hash(text) };
    return this.#longTexts[slot]!.hash;
  }
}

function slotOf(text: string, maxLength: number): number {
  const { length } = text;
  if (length > maxCopiedLength) return shortSlots + ((length + maxLength) % (cacheSlots - shortSlots));
  return (hashOfPart(text, 0, length) + maxLength) % shortSlots;
}

function isPlain(text: string): boolean {
  for (let at = 0; at < text.length; at++) {
    const unit = unitAt(text, at);
    if (unit < 0x20 || unit === 0x27 || unit === 0x5c) return false;
  }
  return true;
}

/** Never 0. */
function hash(text: string): number {
  return hashOfPart(text, 0, text.length) + 1;
}
