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
export function doubtRow(row: Row, before: Row | undefined, { separator, width, header }: Layout, { wanted }: LayoutOptions) {
  const { cells } = row;
  const isRow = (parts: string[]) => parts.length > 1 && (parts.some(isUrl) || (separator === '\t' && wanted.length > 0));
  const joinsRows = (cell: string) => cell.includes('\n') && cell.split('\n').some((line) => isRow(line.split(separator)));
  if (cells.some(joinsRows)) return 'a quote joins lines that look like rows. Remove it';
  if (wanted.length === 0 && (width === 1 || cells.some(isUrl))) return undefined;
  if (startsTable(row, before, header?.cells ?? [], wanted)) return 'this looks like the header of another table. Keep only one';
  // Nothing shows which cell is missing, so only the first one is certain.
  const needed = header ? header.cells.findLastIndex(Boolean) + 1 : width;
  if (cells.length >= needed || wanted.every((column) => findColumn(header?.cells ?? [], column) <= 0)) return undefined;
  return `expected ${needed} cells, found ${cells.length}. Add the separators of its empty cells`;
}

const isNamed = (cell: string, name: string) => name !== '' && !Number(name) && cell.toLowerCase() === name.toLowerCase();

/** One cell that equals the name of a column can be a value, such as the country ID. */
function startsTable({ line, cells }: Row, before: Row | undefined, names: readonly string[], wanted: readonly string[]): boolean {
  const count = (among: readonly string[], row = cells) => among.filter((name) => row.some((cell) => isNamed(cell, name))).length;
  if (wanted.length === 0) return count(['url', 'link']) > 0;
  const index = Math.max(0, findColumn(names, wanted[0]));
  if (count(names) > 1 || count(wanted, cells.slice(index, index + 1)) > 0) return true;
  const followsGap = before !== undefined && line > before.line + before.cells.join().split('\n').length;
  return followsGap && (count(wanted) > 0 || (/\d/.test(before.cells[index] ?? '') && !/\d/.test(cells[index] ?? '')));
}
