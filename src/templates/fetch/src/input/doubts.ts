// Refuses rows and values that are probably not what they seem. `--as-is` turns all of this off.

import { isUrl } from '../urls.ts';
import type { Layout, LayoutOptions } from './layout.ts';
import { findColumn, isJson, type Row } from './rows.ts';

const oddUrls: readonly [RegExp, string][] = [
  [/(\.\.\.|…)$/, 'text that a table has cut off'],
  [/[\u200b\u200e\u200f\u2060]/, 'text with an invisible character'],
  [/\\(u[\da-f]{4}|\/)/i, 'text with an escape of JSON (jq -r writes none)'],
];
const oddValues: readonly [RegExp, string][] = [
  ...oddUrls,
  [/^\d([.,]\d+)?E\+\d+$/i, 'a number that a spreadsheet has rounded'],
  [/^\d+\.0$/, 'a whole number that was saved as a decimal'],
  [/^(#(N\/A|[A-Z/0]+[!?])$|=")/, 'an error or a formula of a spreadsheet'],
  [/^(null|NULL|None|NaN|undefined|\\N|(Grand )?[Tt]otal:?)$/, 'a missing value or a sum'],
  [/\p{Cc}|\s(#|\/\/)\s/u, 'a value with further text'],
];
const anyOddity = new RegExp(oddUrls.map(([{ source }]) => source).join('|'), 'i');

/** For a URL, or for a value that a pattern puts into one. */
export function checkValue(value: string, isWholeUrl: boolean): void {
  if (isWholeUrl && !anyOddity.test(value)) return;
  const isNested = /^[[{]/.test(value) && isJson(value);
  const kind = isNested ? 'nested JSON' : (isWholeUrl ? oddUrls : oddValues).find(([odd]) => odd.test(value))?.[1];
  if (kind) throw new Error(`${JSON.stringify(value.slice(0, 200))} looks like ${kind}. Correct it, or use --as-is to send it.`);
}

/** Returns why a row of a table may not be one record. */
export function doubtRow({ cells }: Row, { separator, width, header }: Layout, { wanted }: LayoutOptions): string | undefined {
  const isRow = (parts: string[]) => (separator === '\t' ? parts.length > 1 : width > 1 && parts.length === width && parts.some(isUrl));
  if (cells.some((cell) => cell.includes('\n') && cell.split('\n').some((line) => isRow(line.split(separator))))) {
    return 'a quote joins lines that look like rows. Remove it';
  }
  if (wanted.length === 0 && (width === 1 || cells.some(isUrl))) return undefined;
  const names = wanted.length === 0 ? ['url', 'link'] : wanted.filter((name) => !Number(name));
  const name = cells.find((cell) => names.some((other) => other.toLowerCase() === cell.toLowerCase()));
  if (name) return `"${name}" looks like the header of another table. Keep one table in the file`;
  // Nothing shows which cell is missing, so only the first one is certain.
  const needed = header ? header.cells.findLastIndex(Boolean) + 1 : width;
  if (cells.length >= needed || wanted.every((column) => findColumn(header?.cells ?? [], column) <= 0)) return undefined;
  return `expected ${needed} cells, found ${cells.length}. Add the separators of its empty cells`;
}
