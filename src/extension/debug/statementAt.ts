// Reads the statement at which a thread has stopped, for the bar of its step. The trace has no source text.

import { readFileSync } from 'node:fs';
import { valueOrNull } from '../../host/valueOrNull.ts';
import type { SourceLocation } from '../../model/trace/sourceLocation.ts';

/** The statement must fit into the bar of its step. */
const maxLength = 40;

/** A long line counts from the column of the stop. Empty if the file can't be read, or if the line only closes a block. */
export function statementAt({ file, line, column }: SourceLocation): string {
  const wholeLine = valueOrNull(() => readFileSync(file, 'utf8'))?.split(/\r\n?|\n/, line)[line - 1] ?? '';
  const part = wholeLine.trim().length <= maxLength ? wholeLine : wholeLine.slice(column - 1);
  const text = part.trim().replace(/;$/, '');
  if (!/[\p{L}\p{N}]/u.test(text)) return '';
  return text.length <= maxLength ? text : `${text.slice(0, maxLength - 1).toWellFormed()}…`;
}
