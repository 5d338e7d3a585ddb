// A set of the literal parts of texts, which keeps only their hashes.
//
// A *part* is what stands between the placeholders and line breaks of a literal. `'column "%s" does not exist'` has the parts `column "`
// and `" does not exist`.

import { TextHashes } from '../../messages/names/textHashes.ts';

/** A longer literal is data, such as an image or a page. */
const maxLiteralLength = 2000;
export const maxPartLength = 300;
/** The start of each longer part is stored too, so that a search can skip most positions of a message. */
export const startLength = 12;

const tags = { part: 0, start: 1, name: 2 };
/** Those of printf, V8, `util.format` and the usual template libraries, and line breaks. */
const placeholder = /%(?:\d\$)?[-.*\d]*(?:l{0,2}|z)[sdjoOifucmx](?![a-z])|%\d?(?!\w)|\{[\w#:.[\]{]*\}+|\$[a-z]\w*|\\[nr]|\n/;
const escapeSequence = /\\(?:u([\da-f]{4})|x([\da-f]{2})|([\s\S]))/gi;
const whitespace = /\s+/g;
const letters = /[a-z]{2}|[\u0080-\uffff]/i;
const word = /[A-Za-z_$][\w$]*/g;

export class TextParts {
  readonly hashes: TextHashes;

  constructor(hashes: TextHashes = new TextHashes()) {
    this.hashes = hashes;
  }

  /** Adds the parts of a literal that `isWanted` accepts. */
  addLiteral(literal: string, isWanted: (part: string) => boolean = () => true): void {
    if (literal.length > maxLiteralLength || !letters.test(literal)) return;
    for (const piece of literal.split(placeholder)) {
      const part = piece.replace(escapeSequence, decodeEscape).replace(whitespace, ' ').trim();
      // A literal such as 'Long' is only a name, whereas 'Customer ' was written to stand beside other words.
      const isName = part === literal && !isPhrase(part);
      if (isName || part.length > maxPartLength || !letters.test(part) || !isWanted(part)) continue;
      this.hashes.add(tags.part, part, 0, part.length);
      if (part.length > startLength) this.hashes.add(tags.start, part, 0, startLength);
    }
  }

  addName(name: string): void {
    this.hashes.add(tags.name, name, 0, name.length);
  }

  /** Adds each word of a literal as a name, such as the columns in a statement of SQL. */
  addNamesIn(literal: string): void {
    if (literal.length <= maxLiteralLength) for (const name of literal.match(word) ?? []) this.addName(name);
  }

  hasPart(text: string, start: number, end: number): boolean {
    return this.hashes.has(tags.part, text, start, end);
  }

  /** Whether a part of more than {@link startLength} characters may start here. */
  hasStart(text: string, start: number): boolean {
    return start + startLength < text.length && this.hashes.has(tags.start, text, start, start + startLength);
  }

  hasName(name: string): boolean {
    return this.hashes.has(tags.name, name, 0, name.length);
  }
}

/** Whether a part is more than one bare word. Any word can be a name or a value, so a single one proves nothing in distant code. */
export function isPhrase(part: string): boolean {
  return /[^\w$]/.test(part);
}

function decodeEscape(_escape: string, wide: string | undefined, narrow: string | undefined, character: string | undefined): string {
  if (character !== undefined) return character === 't' ? ' ' : character;
  return String.fromCharCode(Number.parseInt(wide ?? narrow!, 16));
}
