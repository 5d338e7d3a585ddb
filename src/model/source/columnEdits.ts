// Maps columns between instrumented code and its original source. Lines need no mapping, because edits keep all line breaks.

import { type Edit, textOf } from './edits.ts';
import { lineStarts } from './lines.ts';

interface ColumnEdit {
  /** Offset in the original line. */
  readonly at: number;
  readonly added: number;
  readonly removed: number;
}

/** By line: its edits, in order. Lines and columns count from 1. */
export type ColumnEdits = Readonly<Record<number, readonly ColumnEdit[]>>;

/** Maps a column of a running script, which is named by its path or URL, to the column before instrumentation. */
export type FindOriginalColumn = (script: string, line: number, column: number) => number;

/** A column in an inserted text maps to the position where it was inserted. */
export function originalColumn(lines: ColumnEdits, line: number, column: number): number {
  let shift = 0;
  const edits = lines[line] ?? [];
  for (let index = 0; index < edits.length; index++) {
    const { at, added, removed } = edits[index]!;
    const start = at + shift;
    if (start > column - 1) break;
    if (column - 1 < start + added) return at + 1;
    shift += added - removed;
  }
  return column - shift;
}

/** A position where text was inserted maps to the start of that text, because V8 moves a breakpoint forward to where it can stop. */
export function editedColumn(lines: ColumnEdits, line: number, column: number): number {
  const before = (lines[line] ?? []).filter(({ at }) => at < column - 1);
  return before.reduce((sum, { at, added, removed }) => sum + added - Math.min(removed, column - 1 - at), column);
}

/** Groups the edits of a file by line. */
export function columnEditsOf(source: string, edits: readonly Edit[], firstSite: number): ColumnEdits {
  const starts = lineStarts(source);
  const lines: Record<number, ColumnEdit[]> = Object.create(null);
  let line = 1;
  for (let index = 0; index < edits.length; index++) {
    const edit = edits[index]!;
    while (line < starts.length && starts[line]! <= edit.at) line++;
    lines[line] ??= [];
    lines[line]!.push({ at: edit.at - starts[line - 1]!, added: textOf(edit, firstSite).length, removed: edit.remove });
  }
  return lines;
}
