// The table of operations of `diff`, for a terminal and as Markdown.

import type { OperationRow } from '../../protocol/comparison.ts';
import { columnOfPlace, columnsFor, type OperationColumn } from '../../report/operationTable.ts';
import { formatCount } from '../../text/format.ts';
import { markdownText } from '../output/markdownText.ts';
import { estimateTokens, fitList } from '../output/tokenBudget.ts';
import { printable, widthOf } from '../terminal/printable.ts';
import { formatLocation, indent, indented, moreLines, showPath, type TextStyle } from '../terminal/style.ts';
import { type Column, tableLines } from '../terminal/table.ts';

const maxRows = 20;
const maxCellTokens = 90;

export function operationLines(operations: readonly OperationRow[], style: TextStyle): readonly string[] {
  if (operations.length === 0) return [];
  const rows = operations.slice(0, maxRows);
  const columns = columnsFor(rows);
  const wide = linesOf(rows, columns, style, Number.POSITIVE_INFINITY);
  const fits = wide.every((line) => widthOf(line) <= style.width);
  const [titles, ...lines] = fits ? wide : narrowLines(rows, columns, style);
  return [style.colors.dim(titles!), ...lines, ...moreLines(operations.length - rows.length, style, ' (see --json)')];
}

/** The part gets a line of its own, so that its place is never cut. */
function narrowLines(rows: readonly OperationRow[], columns: readonly OperationColumn[], style: TextStyle): readonly string[] {
  const part = columns.find(({ id }) => id === 'part');
  const others = columns.filter((column) => column !== part);
  const [titles, ...lines] = linesOf(rows, others, style, style.width);
  const below = (row: OperationRow): readonly string[] => (part?.textOf(row) ? indented(cellOf(row, part, style), style, 2) : []);
  return [titles!, ...rows.flatMap((row, at) => [lines[at]!, ...below(row).map(style.colors.dim)])];
}

function linesOf(rows: readonly OperationRow[], columns: readonly OperationColumn[], style: TextStyle, width: number): readonly string[] {
  const layout = columns.map(
    ({ title, isNumeric }): Column => (isNumeric ? { title, align: 'right' } : { title, align: 'left', cut: 'start' }),
  );
  const cells = rows.map((row) => columns.map((column) => printable(cellOf(row, column, style))));
  return tableLines(layout, cells, width - indent.length).map((line) => indent + line);
}

function cellOf(row: OperationRow, { id, textOf }: OperationColumn, style: Pick<TextStyle, 'showPath'>): string {
  const place = id === columnOfPlace(row) ? formatLocation(row.part?.place ?? null, style) : '';
  const text = textOf(row).replaceAll(/\s+/g, ' ');
  return place === '' ? text : `${text} (${place})`;
}

export function operationMarkdown(operations: readonly OperationRow[], maxTokens: number): string {
  if (operations.length === 0) return '';
  const columns = columnsFor(operations.slice(0, maxRows));
  const lineOf = (cells: readonly string[]): string => `|${cells.join('|')}|`;
  const head = `${lineOf(columns.map(({ title }) => title))}\n${lineOf(columns.map(({ isNumeric }) => (isNumeric ? '-:' : '-')))}\n`;
  const rowOf = (row: OperationRow): string =>
    lineOf(columns.map((column) => markdownText(cellOf(row, column, { showPath }), maxCellTokens)));
  return head + fitList(operations, maxTokens - estimateTokens(head), rowOf, (rest) => `\n… and ${formatCount(rest)} more operations`);
}
