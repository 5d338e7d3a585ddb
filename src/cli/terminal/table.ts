// Formats rows of text as a table that fits a terminal.

import { cutEnd, cutStart, widthOf } from './printable.ts';

export interface Column {
  readonly title: string;
  readonly align: 'left' | 'right';
  /** Which part of a cell to cut if the table is too wide. Default: none. */
  readonly cut?: 'end' | 'start';
}

const gap = '  ';

/**
 * Returns the lines of the table, starting with its titles. If the table is wider than `width`, shrinks the columns with `cut`, the widest
 * one first, down to eight characters each.
 */
export function tableLines(columns: readonly Column[], rows: readonly (readonly string[])[], width: number): readonly string[] {
  const all = [columns.map((column) => column.title), ...rows];
  const widths = columns.map((_, index) => all.reduce((most, row) => Math.max(most, widthOf(row[index]!)), 0));
  shrink(columns, widths, width - gap.length * (columns.length - 1));
  return all.map((row) =>
    columns
      .map((column, index) => padTo(row[index]!, column, widths[index]!))
      .join(gap)
      .trimEnd(),
  );
}

function shrink(columns: readonly Column[], widths: number[], available: number): void {
  const minWidth = 8;
  for (let over = sum(widths) - available; over > 0; over--) {
    let widest = -1;
    for (const [index, column] of columns.entries()) {
      if (column.cut !== undefined && widths[index]! > minWidth && (widest < 0 || widths[index]! > widths[widest]!)) widest = index;
    }
    if (widest < 0) return;
    widths[widest]!--;
  }
}

function padTo(text: string, column: Column, width: number): string {
  const cut = column.cut === 'start' ? cutStart(text, width) : column.cut === 'end' ? cutEnd(text, width) : text;
  const space = ' '.repeat(Math.max(0, width - widthOf(cut)));
  return column.align === 'right' ? space + cut : cut + space;
}

function sum(numbers: readonly number[]): number {
  return numbers.reduce((total, number) => total + number, 0);
}
