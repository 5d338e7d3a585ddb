// Decides which texts can be names. Uses no regular expression, whose last match the program could read.

import { maskSecrets } from '../../../../model/texts/secrets.ts';
import { maxNameLength } from '../../../../model/trace/nodes.ts';
import { hasRoom } from '../../../base/refusals.ts';

/** A source of names with more values holds data, and not types. */
const maxValues = 64;
const maxWordLength = 16;

/** Tells names from data. No shape can do that: a password may look like any word. */
export interface Spelling {
  /** Whether the program's source spells the text, its packages included. `isPart`: of a path or a topic. */
  spells(text: string, isPart?: boolean): boolean;
  /** The same without the packages. */
  userSpells(text: string): boolean;
  /** Whether the user's code decides between cases with this constant, or by a variable or field of this name. */
  userCompares?(word: string): boolean;
  /** Whether the user's code treats this string as a message. */
  userHasMessage?(text: string): boolean;
}

/** The names that one source, such as a field, has given so far. */
export class KnownNames {
  /** Null if there were too many. */
  #names: Set<string> | null = new Set();
  readonly #spelling: Spelling | null;

  /** `spelling`: null for a field that the user has named, whose values need not be spelled. */
  constructor(spelling: Spelling | null) {
    this.#spelling = spelling;
  }

  has(text: string): boolean {
    return this.#names?.has(text) === true;
  }

  /** Whether a text can be a name. */
  accepts(text: string, maxSpaces = 0): boolean {
    if (this.has(text)) return true;
    if (this.#names === null || !isIdentifier(text, maxSpaces) || this.#spelling?.spells(text) === false) return false;
    return maskSecrets(text, 'name') === text && this.add(text);
  }

  /** Returns false if the source has too many. */
  add(text: string): boolean {
    if (this.#names?.has(text) === false && !hasRoom(this.#names, maxValues, 'details')) this.#names = null;
    return this.#names?.add(text) !== undefined;
  }
}

export function isIdentifier(text: string, maxSpaces: number): boolean {
  if (text.length === 0 || text.length > maxNameLength) return false;
  let spaces = 0;
  for (let at = 0; at < text.length; at++) {
    const unit = text[at]!;
    if (isLetter(unit)) continue;
    if (at === 0 || !(isSeparator(unit) || isDigit(unit)) || (unit === ' ' && ++spaces > maxSpaces)) return false;
  }
  return true;
}

/** Whether a text is one short word of letters, such as `ready` or `pre-vote`. Most passwords and keys are longer, or have other signs. */
export function isShortWord(text: string): boolean {
  if (text.length > maxWordLength || !isIdentifier(text, 0)) return false;
  for (let at = 0; at < text.length; at++) if (text[at] === '$' || !(isLetter(text[at]!) || text[at] === '-')) return false;
  return true;
}

/** Whether it can stand between the words of a name. */
export function isSeparator(unit: string): boolean {
  return unit === '.' || unit === '-' || unit === ':' || unit === '/' || unit === ' ';
}

/** Of any script with capitals, or of Chinese, Japanese and Korean. */
export function isLetter(unit: string): boolean {
  if (unit < '\x80') return (unit >= 'a' && unit <= 'z') || (unit >= 'A' && unit <= 'Z') || unit === '_' || unit === '$';
  return unit.toLowerCase() !== unit.toUpperCase() || (unit >= '\u3040' && unit <= '\ud7a3');
}

export function isDigit(unit: string): boolean {
  return unit >= '0' && unit <= '9';
}

/** What can follow the first word of a message. */
const wordEnds = ' \t\r\n:;,|#"{';

export function firstWordOf(text: string): string {
  let end = 0;
  while (end < text.length && !wordEnds.includes(text[end]!)) end++;
  return text.slice(0, end);
}

/** The word in capitals with which a text starts, as in `ELECTION 3`; else empty. */
export function keywordOf(text: string): string {
  let end = 0;
  while (end < text.length && ((text[end]! >= 'A' && text[end]! <= 'Z') || (end > 0 && (text[end] === '_' || text[end] === '-')))) end++;
  const isWhole = end === text.length || wordEnds.includes(text[end]!);
  return end > 1 && end <= maxNameLength && isWhole ? text.slice(0, end) : '';
}

/** A topic or a channel, with `*` for each part that the source does not spell: `room/*` for `room/48213`. */
export function spelledParts(topic: string, spelling: Spelling): string {
  if (maskSecrets(topic, 'name') !== topic) return '*';
  let name = '';
  for (let start = 0, end = 0; end <= topic.length && name.length <= maxNameLength; end++) {
    const separator = topic[end] ?? '';
    if (!'/:.#'.includes(separator)) continue;
    const part = topic.slice(start, end);
    const isWord = part === '' || part === '+' || (isIdentifier(part, 1) && spelling.spells(part, true));
    name += (isWord ? part : '*') + separator;
    start = end + 1;
  }
  return name;
}

/** As {@link spelledParts}, but empty if nothing of the text is spelled, or if it is too long for a name. */
export function spelledName(text: string, spelling: Spelling): string {
  const name = spelledParts(text, spelling);
  return name === '*' || name.length > maxNameLength ? '' : name;
}
