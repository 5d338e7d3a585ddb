// Collects what source files spell: their words and their short string literals.
//
// A parser would take many times as long, and a regular expression would change the last match that the program can read.

import { maxNameLength } from '../../../../model/trace/nodes.ts';
import { isDigit, isLetter, isSeparator } from './nameTexts.ts';
import { TextHashes } from './textHashes.ts';

/** A prefix or a suffix is a literal that the code joins with a value, as in `type + 'Reply'`. */
const tags = { whole: 0, prefix: 1, suffix: 2 };
const [other, separator, digit, letter] = [0, 1, 2, 3];
const [newline, dollar, hyphen, backslash] = [0x0a, 0x24, 0x2d, 0x5c];

function classify(unit: string): number {
  return isLetter(unit) ? letter : isDigit(unit) ? digit : isSeparator(unit) ? separator : other;
}

const asciiClasses = Uint8Array.from({ length: 0x80 }, (_, code) => classify(String.fromCharCode(code)));

function kindAt(source: string, at: number, code: number = source.charCodeAt(at)): number {
  return code === dollar && source[at + 1] === '{' ? other : code < 0x80 ? asciiClasses[code]! : classify(source[at]!);
}

export class SourceWords {
  readonly hashes: TextHashes = new TextHashes();

  has(text: string): boolean {
    return this.hashes.has(tags.whole, text, 0, text.length);
  }

  /** Whether the text is a word or a literal with a prefix or a suffix. */
  hasJoined(text: string): boolean {
    const { hashes } = this;
    for (let at = 1; at < text.length; at++) {
      if (hashes.has(tags.whole, text, 0, at) && hashes.has(tags.suffix, text, at, text.length)) return true;
      if (hashes.has(tags.prefix, text, 0, at) && hashes.has(tags.whole, text, at, text.length)) return true;
    }
    return false;
  }

  /** Of `'pre-vote ok'`, it adds the words `pre`, `vote` and `ok`, the compound `pre-vote`, and the whole phrase. O(source). */
  add(source: string): void {
    this.addPart(source, 0, source.length);
  }

  /**
   * Adds the texts from `start` to the first end of a phrase at or after `end`. `start` is 0, or follows a phrase outside of comments.
   * @returns where the next part starts
   */
  addPart(source: string, start: number, end: number): number {
    let word = start === 0 ? skipComment(source, 0) : start;
    for (let at = word, compound = word, phrase = word; at <= source.length; at++) {
      const code = at < source.length ? source.charCodeAt(at) : 0;
      const kind = kindAt(source, at, code);
      if (kind >= digit) continue;
      if (word < at) this.#addText(tags.whole, source, word, at);
      if (code !== hyphen && compound < word) this.#addText(tags.whole, source, compound, at);
      if (kind === other && phrase < at && phrase > 0) this.#addIfLiteral(source, phrase, at);
      if (code === newline) at = skipComment(source, at + 1) - 1;
      else if (code === backslash) at += source[at + 1] === 'x' ? 3 : source[at + 1] === 'u' ? 5 : 1;
      word = at + 1;
      if (code !== hyphen) compound = word;
      if (kind === other) phrase = word;
      if (kind === other && at >= end && at < source.length) return word;
    }
    return source.length;
  }

  /** Adds only the phrases from `start` on that contain `text`, until one spells it. `start`: as for {@link addPart}. */
  addIfSpelled(text: string, source: string, start: number): boolean {
    let code = start === 0 ? skipComment(source, 0) : start;
    let lineEnd = -1;
    for (let at = source.indexOf(text, code); at >= 0 && at < source.length; at = source.indexOf(text, at + 1)) {
      if (at + text.length < source.length && kindAt(source, at + text.length) >= digit) continue;
      if (lineEnd < 0) lineEnd = endOfLine(source, code);
      for (; lineEnd < at; lineEnd = endOfLine(source, code)) code = skipComment(source, lineEnd + 1);
      if (at < code) continue;
      code = this.addPart(source, startOfPhrase(source, at, code), at + text.length);
      if (this.has(text)) return true;
      if (code > lineEnd) lineEnd = -1;
      at = code - 1;
    }
    return false;
  }

  #addIfLiteral(source: string, start: number, end: number): void {
    const before = source[start - 1];
    if (before === '}' && (source[end] === '`' || source[end] === '"')) this.#addText(tags.suffix, source, start, end);
    if (before !== '"' && before !== "'" && before !== '`') return;
    this.#addText(tags.whole, source, start, end);
    if (source.endsWith('+', start - 1) || source.endsWith('+ ', start - 1)) this.#addText(tags.suffix, source, start, end);
    if (source[end] === '$' || source.startsWith('+', end + 1) || source.startsWith(' +', end + 1))
      this.#addText(tags.prefix, source, start, end);
  }

  /** Numbers are left out, because a large source has nearly all small ones. */
  #addText(tag: number, source: string, start: number, end: number): void {
    if (end - start <= maxNameLength && asciiClasses[source.charCodeAt(start)] !== digit) this.hashes.add(tag, source, start, end);
  }
}

/** It includes the escapes before the phrase, whose letters belong to no word. */
function startOfPhrase(source: string, within: number, earliest: number): number {
  let at = within;
  while (at > earliest && (kindAt(source, at - 1) !== other || source[at - 1] === '\\')) at--;
  return at;
}

function endOfLine(source: string, within: number): number {
  const end = source.indexOf('\n', within);
  return end < 0 ? source.length : end;
}

/** Skips the indentation of a line, and a comment that follows it. Comments have prose and examples of data, and no names. */
function skipComment(source: string, lineStart: number): number {
  let at = lineStart;
  while (source[at] === ' ' || source[at] === '\t') at++;
  if (source[at] !== '/' || (source[at + 1] !== '/' && source[at + 1] !== '*')) return at;
  const end = source.indexOf(source[at + 1] === '/' ? '\n' : '*/', at + 2);
  return end < 0 ? source.length : end;
}
