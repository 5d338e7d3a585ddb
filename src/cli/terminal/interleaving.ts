// The table of an interleaving: a column for each call, and a row for each thing that one of them does.
//
// If the columns don't fit side by side, their titles form stairs, and a cell reaches over the empty ones to its right:
//
//     main
//     │ job
//     │ │ setTimeout
//     ● “start”
//     │ │ ● “timer”
//
// The eye can follow only a few such lines. With more columns, each row names its call instead.

import { printable, widthOf } from './printable.ts';
import { type TextStyle, wrap } from './style.ts';

export interface InterleavingRow {
  /** What stands before the columns. It has the same width in all rows. */
  readonly lead: string;
  /** −1 for a remark, which belongs to no column. */
  readonly column: number;
  /** The name of its call, of which a column can have several. */
  readonly call: string;
  readonly text: string;
}

type Style = Pick<TextStyle, 'colors' | 'width'>;

const maxColumnWidth = 56;
const minColumnWidth = 16;
const gap = 2;
const maxStairs = 8;
const maxNameWidth = 40;

export function interleavingLines(titles: readonly string[], rows: readonly InterleavingRow[], style: Style): readonly string[] {
  const margin = ' '.repeat(rows[0]?.lead.length ?? 0);
  const columnWidth = Math.min(maxColumnWidth, Math.floor((style.width - margin.length + gap) / titles.length) - gap);
  if (columnWidth < minColumnWidth) return titles.length > maxStairs ? namedRows(rows, style) : stairs(titles, rows, margin, style);
  // A name without spaces would push the later titles off their columns.
  const pieces = new RegExp(`.{1,${columnWidth}}`, 'gu');
  const heads = titles.map((title) => wrap(printable(title), columnWidth).flatMap((line) => line.match(pieces) ?? []));
  const padded = (text = ''): string => text + ' '.repeat(Math.max(1, columnWidth + gap - widthOf(text)));
  const headLines = Array.from({ length: Math.max(...heads.map(({ length }) => length)) }, (_, at) =>
    (margin + heads.map((parts) => padded(parts[at])).join('')).trimEnd(),
  );
  const cells = rows.flatMap(({ lead, column, text }) => {
    if (column < 0) return [lead + text];
    return wrap(printable(text), columnWidth).map((part, at) => (at === 0 ? lead : margin) + padded().repeat(column) + part);
  });
  return [...headLines.map(style.colors.heading), ...cells];
}

function stairs(titles: readonly string[], rows: readonly InterleavingRow[], margin: string, { colors }: Style): readonly string[] {
  const guides = (column: number): string => colors.dim('│ '.repeat(column));
  return [
    ...titles.map((title, column) => margin + guides(column) + colors.heading(printable(title))),
    ...rows.map(({ lead, column, text }) => (column < 0 ? lead + text : `${lead}${guides(column)}● ${printable(text)}`)),
  ];
}

function namedRows(rows: readonly InterleavingRow[], { colors }: Style): readonly string[] {
  const names = rows.map(({ call }) => printable(call));
  const width = Math.min(maxNameWidth, Math.max(...names.map(widthOf)));
  return rows.map(({ lead, column, text }, at) => {
    const padding = ' '.repeat(gap + Math.max(0, width - widthOf(names[at]!)));
    return column < 0 ? lead + text : lead + colors.heading(names[at]!) + padding + printable(text);
  });
}
