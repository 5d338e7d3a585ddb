// Finds out whether SQL that is named as a read may also write.
//
// `SELECT 1; DELETE FROM users` and `WITH gone AS (DELETE FROM users RETURNING id) SELECT id FROM gone` are both named SELECT.
// So are `SELECT charge($1)` and `SELECT * INTO archive FROM users`.
// Literals and parameters are not told apart from SQL here, so a match is only a possibility, and its text must not be shown.

import { unnamed } from '../../tracer/features/services/decoder.ts';
import { readStatement } from '../../tracer/features/services/sqlStatements.ts';
import { doubleQuote } from '../../tracer/features/services/sqlWords.ts';

const semicolon = 59;
const openParenthesis = 40;
/** Room for the comments before a verb. It keeps the search linear. */
const maxHeadBytes = 1000;

/** The word before a parenthesis, or the quote that ends a name. */
const beforeParenthesis = /(\b[a-z_][\w$]*|["`])\s*\(/gi;
/** Keywords and standard functions of SQL. Any other word before a parenthesis is taken for a function that may write. */
const standardWords: ReadonlySet<string> = new Set(
  `all and any array as avg between by case cast coalesce count distinct else exists extract filter from having in join lateral lower max
  min not now nullif on or over row select sum then union upper using values when where`.split(/\s+/),
);

export function mayHaveFurtherWrite(bytes: Buffer, length: number): boolean {
  const text = bytes.toString('latin1', 0, length);
  return /\sinto\s/i.test(text) || callsFunction(text) || hasFurtherStatement(bytes, length);
}

function callsFunction(text: string): boolean {
  return [...text.matchAll(beforeParenthesis)].some(([, word]) => !standardWords.has(word!.toLowerCase()));
}

function hasFurtherStatement(bytes: Buffer, length: number): boolean {
  for (let at = 0; at < length; at++) {
    if (bytes[at] !== semicolon && bytes[at] !== openParenthesis) continue;
    const statement = readStatement(bytes, at + 1, Math.min(length, at + maxHeadBytes), doubleQuote);
    if (statement.role === 'write') return true;
    if (bytes[at] === semicolon && statement !== unnamed && statement.role !== 'read') return true;
  }
  return false;
}
