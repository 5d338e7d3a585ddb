// Finds out whether SQL that is named as a read may also write.
//
// `SELECT 1; DELETE FROM users` and `WITH gone AS (DELETE FROM users RETURNING id) SELECT id FROM gone` are both named SELECT.
// So are `SELECT charge($1)` and `SELECT * INTO archive FROM users`.
// Literals and parameters are not told apart from SQL here, so a match is only a possibility, and its text must not be shown.

import { listUnknownFunctions } from '../../model/trace/commandEffects.ts';
import { unnamed } from '../../tracer/features/services/decoder.ts';
import { readStatement } from '../../tracer/features/services/sqlStatements.ts';
import { doubleQuote } from '../../tracer/features/services/sqlWords.ts';

const semicolon = 59;
const openParenthesis = 40;
/** Room for the comments before a verb. It keeps the search linear. */
const maxHeadBytes = 1000;

export function mayHaveFurtherWrite(bytes: Buffer, length: number): boolean {
  const text = bytes.toString('latin1', 0, length);
  return /\sinto\s/i.test(text) || listUnknownFunctions(text).length > 0 || hasFurtherStatement(bytes, length);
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
