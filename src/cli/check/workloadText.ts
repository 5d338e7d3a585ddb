// The tables of a server, a pool or a pipeline, for a terminal and as Markdown.

import type { Workload } from '../../protocol/workload.ts';
import { formatDuration, formatShare } from '../../text/format.ts';
import { joinBlocks, markdownPlace, markdownSection, markdownText } from '../output/markdownText.ts';
import { fitList } from '../output/tokenBudget.ts';
import { printable } from '../terminal/printable.ts';
import { formatLocation, indent, indented, type TextStyle, textSection, wrap } from '../terminal/style.ts';
import { type Column, tableLines } from '../terminal/table.ts';

const columns: readonly Column[] = [
  { title: '', align: 'right' },
  { title: '', align: 'right' },
  { title: '', align: 'left', cut: 'end' },
  { title: '', align: 'left', cut: 'start' },
];
const maxLabelTokens = 60;

export function workloadSummary(workload: Workload | undefined, { width }: TextStyle): readonly string[] {
  return workload === undefined ? [] : wrap(printable(workload.summary), width);
}

export function workloadSections(workload: Workload | undefined, style: TextStyle): readonly string[] {
  return (workload?.tables ?? []).flatMap(({ title, total, rows, note }) => {
    const cells = rows.map((row) => [formatDuration(row.ns), formatShare(row), printable(row.label), formatLocation(row.place, style)]);
    const lines = tableLines(columns, cells, style.width - indent.length).slice(1);
    const notes = note === '' ? [] : indented(note, style);
    return textSection([...lines.map((line) => indent + line), ...notes], style, `${title} (${total})`);
  });
}

/** The tables share `maxTokens`. */
export function workloadMarkdown(workload: Workload | undefined, maxTokens: number): string {
  const tables = workload?.tables ?? [];
  const sections = tables.map(({ title, total, rows }) => {
    const list = fitList(
      rows,
      maxTokens / tables.length,
      (row) => `- ${formatShare(row)} ${markdownText(row.label, maxLabelTokens)}${markdownPlace(row.place)}`,
    );
    return markdownSection(`${title} (${total})`, list);
  });
  return joinBlocks(...sections);
}
