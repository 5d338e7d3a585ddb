// Groups the edits of a file by line, to map columns.

import type { ColumnEdit, ColumnEdits } from '../../model/columnEdits.ts';
import { type Edit, textOf } from '../../model/edits.ts';
import { lineStarts } from './lines.ts';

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
