// Reduces the message of an error to what code has as a literal. Whatever else it contains can be input, and becomes `…`.
//
//     Customer Ada Lovelace has no plan (reading 'total') after 3 attempts
//     Customer … has no plan (reading 'total') after 3 attempts
//
// The shorter a literal is, the more likely it equals a piece of the input by chance. So a short one must also stand where a literal would,
// and a single word must come from *near* code: the user's own, or a file on the stack of an error.

import { type Token, type TokenizedMessage, tokenize } from './messageTokens.ts';
import { isPhrase, maxPartLength, startLength, type TextParts } from './textParts.ts';

export interface Literals {
  /** The parts and the names of near code. */
  readonly near: TextParts;
  /** The phrases of all other code, and the fixed texts of the platform and of database servers. */
  readonly distant: readonly TextParts[];
}

export interface Recorded {
  /** Texts that the trace has anyway, such as the code of the error. */
  readonly fields: readonly string[];
  /** How many characters the trace has as output, of the message with single spaces. */
  readonly printedLength: number;
}

export const omission = '…';
/** A part with so many words stays wherever it stands. */
const minSentenceWords = 3;
/** Many signs would show the shape of the data, so a long omission keeps only this many on each side. */
const maxSigns = 5;
/** A count or a status. Four digits can be a PIN. */
const smallNumber = /^\d{1,3}$/;

/** O(tokens × the tokens of a part). */
export function keepLiterals(message: string, literals: Literals, recorded: Recorded): string {
  const selection = new Selection(tokenize(message));
  selection.keepRecorded(recorded);
  selection.keepParts(literals);
  selection.keepNames(literals.near);
  selection.keepSmallNumbers();
  return selection.toText();
}

/** The tokens of a message that stay. A range of tokens excludes its end. */
class Selection {
  readonly #line: string;
  readonly #tokens: readonly Token[];
  readonly #isKept: boolean[];

  constructor({ line, tokens }: TokenizedMessage) {
    this.#line = line;
    this.#tokens = tokens;
    this.#isKept = tokens.map(() => false);
  }

  keepRecorded({ fields, printedLength }: Recorded): void {
    for (const [from, { start, end }] of this.#tokens.entries()) {
      if (end <= printedLength) this.#isKept[from] = true;
      for (const field of fields) {
        if (!this.#line.startsWith(field, start)) continue;
        const last = this.#tokens.findIndex((token) => token.end === start + field.length);
        this.#isKept.fill(true, from, last + 1);
      }
    }
  }

  keepParts({ near, distant }: Literals): void {
    for (const parts of [near, ...distant]) {
      for (const [from, { start }] of this.#tokens.entries()) {
        const maxEnd = start + (parts.hasStart(this.#line, start) ? maxPartLength : startLength);
        for (let to = from + 1; to <= this.#tokens.length && this.#tokens[to - 1]!.end <= maxEnd; to++) {
          const isPart = parts.hasPart(this.#line, start, this.#tokens[to - 1]!.end);
          if (isPart && this.#standsAsLiteral(from, to, parts === near)) this.#isKept.fill(true, from, to);
        }
      }
    }
  }

  /** Keeps a whole value that consists of names, such as `cart.addItem`. */
  keepNames(near: TextParts): void {
    const isEnd = (at: number): boolean => this.#isBorder(at) || this.#isKept[at - 1]! || this.#isKept[at]!;
    const isName = ({ kind, text, space }: Token, at: number): boolean =>
      (at === 0 || space === '') && (kind === 'joiner' || near.hasName(text));
    for (let from = 0, to = 1; from < this.#tokens.length; from = to++) {
      while (!isEnd(to)) to++;
      const value = this.#tokens.slice(from, to);
      // `JSON.parse` quotes the first letter of its input, and most letters are the name of some variable.
      const isLetter = from > 0 && value.at(-1)!.end - value[0]!.start === 1;
      if (value[0]!.kind === 'word' && !isLetter && value.every(isName)) this.#isKept.fill(true, from, to);
    }
  }

  /** Keeps a small number after a word that stays, unless it is the start of a longer value. */
  keepSmallNumbers(): void {
    for (const [at, { text, space }] of this.#tokens.entries()) {
      const followsWord = this.#isKept[at - 1] === true && this.#tokens[at - 1]!.kind === 'word';
      if (!followsWord || space !== ' ' || !smallNumber.test(text)) continue;
      const continues = /^.?\d/.test(this.#line.slice(this.#tokens[at]!.end));
      if (!continues && (this.#isBorder(at + 1) || this.#isKept[at + 1])) this.#isKept[at] = true;
    }
  }

  toText(): string {
    let text = '';
    for (let from = 0, to = 1; from < this.#tokens.length; from = to++) {
      while (this.#isKept[to] === this.#isKept[from]) to++;
      const run = this.#tokens.slice(from, to);
      text += this.#isKept[from] ? join(run) : omit(run);
    }
    return text;
  }

  #standsAsLiteral(from: number, to: number, isNear: boolean): boolean {
    const part = this.#tokens.slice(from, to);
    const words = part.filter(({ kind }) => kind === 'word').length;
    const text = this.#line.slice(part[0]!.start, part.at(-1)!.end);
    if (words >= minSentenceWords) return true;
    if (!isNear && !isPhrase(text)) return false;

    const isOpened = this.#isBorder(from) || part[0]!.kind === 'delimiter';
    const isClosed = this.#isBorder(to) || part.at(-1)!.kind === 'delimiter';
    const isAtEdge = from === 0 || to === this.#tokens.length;
    const hasDelimiter = part.some(({ kind }) => kind === 'delimiter');
    const isBesideNumber = [from - 1, to].some((at) => smallNumber.test(this.#tokens[at]?.text ?? ''));
    return (isOpened && isClosed) || isAtEdge || hasDelimiter || isBesideNumber || (isNear && words > 1);
  }

  /** Whether a value can end before this token. */
  #isBorder(at: number): boolean {
    const before = this.#tokens[at - 1];
    const after = this.#tokens[at];
    if (before === undefined || after === undefined) return true;
    return before.kind === 'delimiter' || after.kind === 'delimiter' || after.space.includes('\n');
  }
}

function join(tokens: readonly Token[]): string {
  return tokens.map(({ space, text }) => space + text).join('');
}

/** Keeps the delimiters around the omitted values, such as their quotes. */
function omit(run: readonly Token[]): string {
  const outline: Token[] = [];
  for (const token of run) {
    const isInValue = outline.at(-1)?.text === omission;
    const isSign = token.kind === 'delimiter' || (token.kind === 'joiner' && !isInValue);
    if (isSign) outline.push(token);
    else if (!isInValue) outline.push({ ...token, text: omission });
  }
  if (outline.length <= 2 * maxSigns) return join(outline);
  const start = outline.slice(0, maxSigns).findIndex(({ text }) => text === omission);
  const end = outline.slice(-maxSigns).findLastIndex(({ text }) => text === omission);
  const before = outline.slice(0, Math.max(0, start));
  const after = end < 0 ? [] : outline.slice(-maxSigns).slice(end + 1);
  return join(before) + outline[before.length]!.space + omission + join(after);
}
