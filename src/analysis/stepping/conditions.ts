// The conditions of breakpoints: comparisons of paths and literals, joined by `&&` and `||`, which are decided from previews.

import { unescapePreview } from '../../model/texts/previewEscapes.ts';
import { escapeForPreview } from '../../model/texts/spellings.ts';
import type { ValueIndex } from '../../model/trace/values.ts';
import { isUnknown, type Moment, textOf } from './moment.ts';
import { isExact, isPrimitive } from './parsePreview.ts';
import { lookUp, type Path, parsePath } from './paths.ts';

type Primitive = string | number | bigint | boolean | null | undefined;
/** A string is the preview of a literal. */
type Operand = Path | string;

interface Comparison {
  readonly operands: readonly Operand[];
  readonly holds: (a: number, b: number) => boolean;
}

/** One of the lists must hold as a whole. */
export type Condition = readonly (readonly Comparison[])[];

/** They get any primitives, as in JavaScript. */
const operators: ReadonlyMap<string, Comparison['holds']> = new Map<string, Comparison['holds']>([
  ['===', (a, b) => a === b],
  ['!==', (a, b) => a !== b],
  ['==', isLooselyEqual],
  ['!=', (a, b) => !isLooselyEqual(a, b)],
  ['<', (a, b) => a < b],
  ['<=', (a, b) => a <= b],
  ['>', (a, b) => a > b],
  ['>=', (a, b) => a >= b],
]);
const words: Readonly<Record<string, Primitive>> = { true: true, false: false, null: null, undefined };

function isLooselyEqual(a: Primitive, b: Primitive): boolean {
  // biome-ignore lint/suspicious/noDoubleEquals: it is the operator that the user has written
  return a == b;
}

/** Null if it has another form. */
export function parseCondition(text: string): Condition | null {
  const groups: string[][][] = [[[]]];
  for (const [token] of text.matchAll(/&&|\|\||[=!]==?|[<>]=?|(?:'(?:[^'\\]|\\.)*'|"(?:[^"\\]|\\.)*"|[^\s&|=!<>'"])+|\S/g))
    if (token === '||') groups.push([[]]);
    else if (token === '&&') groups.at(-1)!.push([]);
    else groups.at(-1)!.at(-1)!.push(token);
  const condition = groups.map((group) => group.map(parseComparison));
  return condition.flat().includes(null) ? null : (condition as Condition);
}

function parseComparison(tokens: readonly string[]): Comparison | null {
  const isNegation = tokens.length === 2 && tokens[0] === '!';
  const holds = tokens.length === 3 ? operators.get(tokens[1]) : tokens.length === 1 ? Boolean : isNegation ? (a: number) => !a : undefined;
  const operands = (tokens.length === 3 ? [tokens[0], tokens[2]] : tokens.slice(-1)).map((token) => {
    const preview = token.replace(/^(['"])((?:(?!\1)[^\\]|\\.)*)\1$/, (_, _quote, text) => `'${escapeForPreview(unescapePreview(text))}'`);
    return isExact(preview) ? preview : parsePath(token);
  });
  return holds === undefined || operands.includes(null) ? null : { holds, operands: operands as Operand[] };
}

/** Null if the records don't decide it. */
export function decide(moment: Moment, row: ValueIndex, condition: Condition): boolean | null {
  const results = condition.map((group) => {
    const parts = group.map((comparison) => compare(moment, row, comparison));
    return parts.includes(false) ? false : parts.includes(null) ? null : true;
  });
  return results.includes(true) ? true : results.includes(null) ? null : false;
}

/** An object can be tested, and compared with `null` and `undefined`. */
function compare(moment: Moment, row: ValueIndex, { operands, holds }: Comparison): boolean | null {
  const previews = operands.map((operand) => {
    if (typeof operand === 'string') return operand;
    const value = lookUp(moment, row, operand);
    return value === null || isUnknown(value) ? null : textOf(moment.log, value);
  });
  const takesObject = previews.length === 1 || previews.includes('null') || previews.includes('undefined');
  if (!previews.every((each): each is string => each !== null && (isExact(each) || (takesObject && !isPrimitive(each))))) return null;
  const [a, b] = previews.map((each) => (isExact(each) ? primitiveOf(each) : {}));
  return holds(a as number, b as number);
}

function primitiveOf(preview: string): Primitive {
  if (preview.startsWith("'")) return unescapePreview(preview.slice(1, -1));
  return Object.hasOwn(words, preview) ? words[preview] : /^-?\d+n$/.test(preview) ? BigInt(preview.slice(0, -1)) : Number(preview);
}
