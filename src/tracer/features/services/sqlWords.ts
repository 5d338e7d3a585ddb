// Reads the words of a SQL statement up to its first quoted literal. Nothing after it is read, because where it ends depends on the server.

import { textOf } from './decoder.ts';

const maxWordBytes = 64;
const [tab, newline, space, dollar, open, close, star, dash, dot, slash] = [9, 10, 32, 36, 40, 41, 42, 45, 46, 47];
export const doubleQuote = 34;
export const backtick = 96;

/** The bytes that neither belong to a word nor can start a literal, a comment or another statement. */
const isHarmless = new Uint8Array(256);
for (const character of '\t\n\r !%&()*+,-./:<=>?@[]^|~') isHarmless[character.charCodeAt(0)] = 1;

/** A new string needs a call into C++, and then a hash for its lookup. */
const recentTexts = new Array<string>(251).fill('');

/** Uses no regular expression, whose last match the program could read. */
export class SqlWords {
  /** The number of open parentheses around the current word. */
  depth = 0;
  /** Identifies the current word, whatever its case; 0 if it is quoted or follows a dot. */
  hash = 0;
  readonly #bytes: Buffer;
  readonly #textStart: number;
  readonly #end: number;
  readonly #quote: number;
  #start = 0;
  #wordEnd = 0;
  /** Of the current word in {@link recentTexts}. */
  #slot = 0;
  #at: number;

  /** `quote`: the byte that encloses identifiers. */
  constructor(bytes: Buffer, start: number, end: number, quote: number) {
    this.#bytes = bytes;
    this.#at = start;
    this.#textStart = start;
    this.#end = end;
    this.#quote = quote;
  }

  /** Empty if it is too long for a name. */
  get text(): string {
    if (this.#wordEnd - this.#start > maxWordBytes) return '';
    const slot = this.#slot;
    if (!this.#hasText(recentTexts[slot]!)) recentTexts[slot] = textOf(this.#bytes, this.#start, this.#wordEnd);
    return recentTexts[slot]!;
  }

  #hasText(text: string): boolean {
    if (text.length !== this.#wordEnd - this.#start) return false;
    for (let at = 0; at < text.length; at++) if (text.charCodeAt(at) !== this.#bytes[this.#start + at]) return false;
    return true;
  }

  get isBeforeDot(): boolean {
    return this.#at < this.#end && this.#bytes[this.#at] === dot;
  }

  /** Moves to the next word. @returns false at the end of the statement, and at a quoted literal */
  next(): boolean {
    const bytes = this.#bytes;
    while (this.#at < this.#end) {
      const byte = bytes[this.#at]!;
      const following = this.#at + 1 < this.#end ? bytes[this.#at + 1]! : 0;
      if (isLetter(byte)) return this.#readWord(this.#at, 0);
      if (isDigit(byte)) return this.#readNumber();
      if (byte === this.#quote) return this.#readWord(this.#at + 1, byte);
      if (byte === dollar && isDigit(following)) for (this.#at++; this.#at < this.#end && isDigit(bytes[this.#at]!);) this.#at++;
      else if (byte === slash && following === star) this.#skipBlockComment();
      else if (byte === dash && following === dash) this.#skipLineComment();
      else if (isHarmless[byte] === 0) break;
      else {
        this.depth += byte === open ? 1 : byte === close ? -1 : 0;
        this.#at++;
      }
    }
    this.#at = this.#end;
    return false;
  }

  /** A number counts as a word without a text. In MySQL, it can also be a name that starts with a digit. */
  #readNumber(): boolean {
    const bytes = this.#bytes;
    while (this.#at < this.#end && (isInWord(bytes[this.#at]!, 0) || bytes[this.#at] === dot)) this.#at++;
    this.hash = 0;
    this.#start = this.#at;
    this.#wordEnd = this.#at;
    return true;
  }

  #readWord(start: number, quote: number): boolean {
    const bytes = this.#bytes;
    let hash = 0;
    let at = start;
    for (; at < this.#end && isInWord(bytes[at]!, quote); at++) hash = addToHash(hash, bytes[at]!);
    // Other characters, or the prefix of a literal, as in `E'…'`.
    const isCut = quote === 0 ? at < this.#end && (bytes[at] === 39 || bytes[at]! > 127) : at >= this.#end || bytes[at] !== quote;
    const isAfterDot = start > this.#textStart && bytes[start - 1] === dot;
    this.hash = quote !== 0 || isAfterDot ? 0 : hash;
    this.#slot = hash % recentTexts.length;
    this.#start = start;
    this.#wordEnd = at;
    this.#at = isCut ? this.#end : quote === 0 ? at : at + 1;
    return !isCut;
  }

  /** Servers disagree on whether comments nest, so a nested one ends the statement. */
  #skipBlockComment(): void {
    const bytes = this.#bytes;
    let at = this.#at + 2;
    while (at + 1 < this.#end && !(bytes[at] === star && bytes[at + 1] === slash))
      at = bytes[at] === slash && bytes[at + 1] === star ? this.#end : at + 1;
    // MySQL runs the contents of a comment that starts with `!` or `M!`, so they can have literals.
    this.#at = bytes[this.#at + 2] === 33 || bytes[this.#at + 3] === 33 ? this.#end : at + 2;
  }

  /** In MySQL, it is a comment only before a space. */
  #skipLineComment(): void {
    const third = this.#bytes[this.#at + 2];
    if (this.#quote === backtick && third !== space && third !== tab && third !== newline) this.#at = this.#end;
    // Postgres also ends it at a carriage return, after which a literal can start.
    for (; this.#at < this.#end && this.#bytes[this.#at] !== newline; this.#at++)
      if (this.#bytes[this.#at] === 13 && this.#bytes[this.#at + 1] !== newline) this.#at = this.#end;
  }
}

export function hashOf(word: string): number {
  let hash = 0;
  for (let at = 0; at < word.length; at++) hash = addToHash(hash, word.charCodeAt(at));
  return hash;
}

function addToHash(hash: number, byte: number): number {
  return ((hash << 5) + (hash << 2) + hash + (byte | 32)) & 0x3fffffff;
}

function isLetter(byte: number): boolean {
  return ((byte | 32) >= 97 && (byte | 32) <= 122) || byte === 95;
}

function isDigit(byte: number): boolean {
  return byte >= 48 && byte <= 57;
}

function isInWord(byte: number, quote: number): boolean {
  return isLetter(byte) || isDigit(byte) || (quote !== 0 && (byte === dash || byte === space));
}
