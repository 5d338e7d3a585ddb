// Finds the words with which a source decides between cases. Of `form.why === 'ELECT'` and `case Kinds.Vote:`, these are why, ELECT and Vote.
// If it compares 'Yes', the other branch of `isReady ? 'Yes' : 'No'` is a case too.
//
// As in sourceWords.ts, neither a parser nor a regular expression may be used.

import { createObject } from '../../../base/intrinsics.ts';
import { isDigit, isLetter } from './nameTexts.ts';

const isInWord = (unit = ' '): boolean => isLetter(unit) || isDigit(unit);
export const isQuote = (unit = ' '): boolean => unit === "'" || unit === '"' || unit === '`';

/** Calls `add` with each constant that something is compared with, and with the last word of what is compared. O(source). */
export function findComparedWords(source: string, add: (word: string) => void): void {
  const constants: Record<string, true> = createObject(null);
  const addConstant = (word: string): void => {
    constants[word] = true;
    add(word);
  };
  for (let at = source.indexOf('=='); at >= 0; at = source.indexOf('==', at + 3)) {
    const constant = constantAt(source, source[at + 2] === '=' ? at + 3 : at + 2);
    if (constant === '') continue;
    addConstant(constant);
    add(wordBefore(source, source[at - 1] === '!' ? at - 1 : at));
  }
  for (let at = source.indexOf('case '); at >= 0; at = source.indexOf('case ', at + 5)) addConstant(constantAt(source, at + 5));
  for (let at = source.indexOf('switch'); at >= 0; at = source.indexOf('switch', at + 6))
    if (source[at + 6] === '(' || source[at + 7] === '(') add(wordBefore(source, source.indexOf(')', at)));

  for (let at = source.indexOf('?'); at >= 0; at = source.indexOf('?', at + 1)) {
    const start = skipBlanks(source, at + 1);
    const first = isQuote(source[start]) ? constantAt(source, start) : '';
    const colon = skipBlanks(source, start + first.length + 2);
    const second = first !== '' && source[colon] === ':' ? constantAt(source, skipBlanks(source, colon + 1)) : '';
    if (second !== '' && constants[first]) add(second);
    if (second !== '' && constants[second]) add(first);
  }
}

function skipBlanks(source: string, from: number): number {
  let at = from;
  while (at < source.length && source[at]! <= ' ') at++;
  return at;
}

/** The word in a literal, or the last name of a path if it starts with a capital. Empty for anything else. */
function constantAt(source: string, from: number): string {
  let start = source[from] === ' ' ? from + 1 : from;
  const isLiteral = isQuote(source[start]);
  if (isLiteral) start++;
  let end = start;
  for (; isInWord(source[end]) || source[end] === (isLiteral ? '-' : '.'); end++) if (source[end] === '.') start = end + 1;
  const isConstant = isLiteral ? isQuote(source[end]) : source[start]! >= 'A' && source[start]! <= 'Z';
  return isConstant ? source.slice(start, end) : '';
}

export function wordBefore(source: string, until: number): string {
  const end = source[until - 1] === ' ' ? until - 1 : until;
  let start = end;
  while (isInWord(source[start - 1])) start--;
  return source.slice(start, end);
}
