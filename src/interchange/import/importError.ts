// The limits of an import, and the error for a file that is past one or can't be read.

import { formatCount, formatQuantity } from '../../text/format.ts';

export const importLimits = { bytes: 256e6, events: 2_000_000, threads: 1000, nesting: 100, textLength: 1000 } as const;

export class ImportError extends Error {
  override readonly name = 'ImportError';

  /** `place`: such as `line 7`; empty for the whole file. */
  constructor(place: string, expected: string, found: string, advice = '') {
    super(`${place && `${place}: `}expected ${expected}, found ${found}${advice && `; ${advice}`}`);
  }
}

/** O(offset), so only for errors and notes. */
export function lineAt(text: string, offset: number): string {
  let line = 1;
  for (let at = text.indexOf('\n'); at >= 0 && at < offset; at = text.indexOf('\n', at + 1)) line++;
  return `line ${line}`;
}

/** The start of a value, for an error. */
export function quote(value: unknown): string {
  const json = JSON.stringify(typeof value === 'string' ? value.slice(0, 80) : value) ?? 'nothing';
  return json.length > 70 ? `${json.slice(0, 70)}…` : json;
}

export function checkCount(count: number, limit: number, what: string): void {
  if (count > limit) throw new ImportError('', `at most ${formatCount(limit)} ${what}`, 'more', 'import a part of the file');
}

/** No note if nothing was left out. */
export function leftOut(count: number, noun: string, why: string): readonly string[] {
  return count === 0 ? [] : [`The import left out ${formatQuantity(count, noun)} ${why}.`];
}
