// Formulas: the operators of an expression, so that a reader can ask what it would have given with another operand.
//
// A formula is in postfix notation. `#4` is the value of the spot 4, and `?` is an operand that has no spot:
//
//     stock >= wanted            #4 #5 >=
//     !seat || seat.age > 60     #4 ! #6 60 > ||
//     state === 'free'           #4 '517 ===          a text is stored as a hash of 12 bits, which can't give a secret away

import { hashText } from '../schedule/random.ts';

/** What is known of a value. A text is its {@link textToken}, and an object is any other string that only it has. */
export type Term = number | boolean | string | null | undefined | typeof unknownTerm;
export const unknownTerm: unique symbol = Symbol('unknown');

type Operator = (left: Term, right: Term) => Term;

const textHashes = 1 << 12;

const constants: ReadonlyMap<string, Term> = new Map<string, Term>([
  ['true', true],
  ['false', false],
  ['null', null],
  ['undefined', undefined],
  ["''", ''],
]);

function onNumbers(apply: (left: number, right: number) => Term): Operator {
  return (left, right) => (typeof left === 'number' && typeof right === 'number' ? apply(left, right) : unknownTerm);
}

function not(term: Term): Term {
  return term === unknownTerm ? term : !term;
}

function isIdentical(left: Term, right: Term): Term {
  return left === unknownTerm || right === unknownTerm ? unknownTerm : left === right;
}

function isLooselyEqual(left: Term, right: Term): Term {
  if (left == null || right == null) return isIdentical(left ?? null, right ?? null);
  return typeof left === typeof right ? isIdentical(left, right) : unknownTerm;
}

export const binaryOperators: ReadonlyMap<string, Operator> = new Map<string, Operator>([
  ['<', onNumbers((left, right) => left < right)],
  ['<=', onNumbers((left, right) => left <= right)],
  ['>', onNumbers((left, right) => left > right)],
  ['>=', onNumbers((left, right) => left >= right)],
  ['+', onNumbers((left, right) => left + right)],
  ['-', onNumbers((left, right) => left - right)],
  ['*', onNumbers((left, right) => left * right)],
  ['===', isIdentical],
  ['!==', (left, right) => not(isIdentical(left, right))],
  ['==', isLooselyEqual],
  ['!=', (left, right) => not(isLooselyEqual(left, right))],
  ['&&', (left, right) => (left === unknownTerm ? left : left && right)],
  ['||', (left, right) => left || right],
  ['??', (left, right) => left ?? right],
]);

export function textToken(text: string): string {
  return text === '' ? "''" : `'${hashText(text) % textHashes}`;
}

/** For a constant of a formula. */
export function termOfToken(token: string): Term {
  if (constants.has(token)) return constants.get(token);
  if (token.startsWith("'")) return token;
  return /^-?\d/.test(token) && !Number.isNaN(Number(token)) ? Number(token) : unknownTerm;
}

export function evaluateFormula(formula: string, termOfSpot: (index: number) => Term): Term {
  const stack: Term[] = [];
  for (const token of formula.split(' ')) {
    const operator = binaryOperators.get(token);
    if (operator !== undefined) {
      const right = stack.pop();
      stack.push(operator(stack.pop(), right));
    } else if (token === '!') stack.push(not(stack.pop()));
    else stack.push(token.startsWith('#') ? termOfSpot(Number(token.slice(1))) : termOfToken(token));
  }
  return stack.length === 1 ? stack[0] : unknownTerm;
}
