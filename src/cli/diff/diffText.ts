// The output of `diff` for a terminal, and as Markdown.

import { showsCount, titleOfDifferences, titleOfFolded } from '../../report/operationTable.ts';
import { formatCount } from '../../text/format.ts';
import { joinBlocks, markdownCode, markdownText } from '../output/markdownText.ts';
import { estimateTokens, fitList } from '../output/tokenBudget.ts';
import { printable } from '../terminal/printable.ts';
import { formatLocation, indent, showPath, type TextStyle, wrap } from '../terminal/style.ts';
import type { Diff, DiffReport, ReportedDifference } from './diffReport.ts';
import { operationLines, operationMarkdown } from './operationText.ts';

/** Keeps many swaps from hiding a finding. */
const maxOfKind = 10;
const maxOutputs = 5;
/** In Markdown, the lines of output must leave room for their cause. The table and the list share `body`. */
const maxTokens = { headline: 150, path: 90, output: 80, sentence: 350, body: 1350, missing: 220 };
/** The most that the table gets of `body`, if it comes first or last. */
const tableTokens = { first: 1000, last: 400 };

export function diffLines({ report, comparison }: Diff, style: TextStyle): readonly string[] {
  const { colors } = style;
  const { summary, leadsWithOperations, operations, folded } = comparison;
  const table = operationLines(operations, style);
  const list = differenceLines(report, style);
  const title = list.length === 0 ? [] : [colors.heading(`${titleOfDifferences(comparison)}:`)];
  const sections = leadsWithOperations ? [table, title, ...list] : [...list, fill(summary ?? '', style).map(colors.heading), table];
  const notes = [...(folded.length === 0 ? [] : [`${titleOfFolded(folded)}. See --json.`]), ...report.missing];
  return [
    ...fill(report.headline, style).map(colors.heading),
    ...Object.entries(report.traces).map(([run, path]) => colors.dim(`${indent}${run}: ${style.showPath(path)}`)),
    ...[...sections, ...notes.map((note) => fill(note, style))].flatMap((lines) => (lines.length === 0 ? [] : ['', ...lines])),
  ];
}

/** The lines of each entry. */
function differenceLines(report: DiffReport, style: TextStyle): readonly (readonly string[])[] {
  const byKind = Map.groupBy(report.differences, ({ kind }) => kind);
  const causes = report.differences.filter((difference) => byKind.get(difference.kind)!.indexOf(difference) < maxOfKind);
  const { shown, rest } = chooseDifferences(report, causes);
  const entries = shown.map((difference, at) => {
    const number = `${indent}${at + 1}. `;
    const margin = ' '.repeat(number.length);
    const lines = [
      ...fill(difference.message + timesOf(difference), style, margin),
      ...locationsOf(difference, style).map(style.colors.dim),
    ];
    return lines.map((line, row) => (row === 0 ? number : margin) + line);
  });
  return rest > 0 ? [...entries, [`… and ${formatCount(rest)} more`]] : entries;
}

function chooseDifferences(
  report: DiffReport,
  causes: readonly ReportedDifference[],
): { readonly shown: readonly ReportedDifference[]; readonly rest: number } {
  const outputs = report.outputs.filter(({ folded }) => !folded);
  const shown = [...outputs.slice(0, maxOutputs), ...causes];
  return { shown, rest: report.omitted + outputs.length + report.differences.length - shown.length };
}

function fill(text: string, { width }: TextStyle, margin = ''): readonly string[] {
  return text === '' ? [] : wrap(printable(text.replaceAll(/\s+/g, ' ')), width - margin.length);
}

/** At most 2,000 tokens. */
export function diffMarkdown({ report, comparison }: Diff): string {
  const { summary, leadsWithOperations, operations, folded } = comparison;
  const table = operationMarkdown(operations, leadsWithOperations ? tableTokens.first : tableTokens.last);
  const title = leadsWithOperations ? `${titleOfDifferences(comparison)}:` : markdownText(summary ?? '', maxTokens.headline);
  const note = folded.length === 0 ? '' : `${titleOfFolded(folded)}.`;
  const list = differenceMarkdown(report, maxTokens.body - estimateTokens(table + title + note));
  return joinBlocks(
    `### ${markdownText(report.headline, maxTokens.headline)}`,
    `A is ${pathCode(report.traces.A)}, and B is ${pathCode(report.traces.B)}.`,
    ...(leadsWithOperations ? [table, list && title, list] : [list, title, table]),
    note,
    markdownText(report.missing.join(' '), maxTokens.missing),
  );
}

function differenceMarkdown(report: DiffReport, tokens: number): string {
  const { shown, rest } = chooseDifferences(report, report.differences);
  const entryOf = (difference: ReportedDifference, at: number): string => {
    const sentence =
      markdownText(difference.message, difference.kind === 'output' ? maxTokens.output : maxTokens.sentence) + timesOf(difference);
    return [`${at + 1}.`, sentence, ...locationsOf(difference, { showPath }).map(pathCode)].join(' ');
  };
  return fitList(shown, tokens, entryOf, (unfitted) => `\n… and ${formatCount(unfitted + rest)} more`);
}

function pathCode(path: string): string {
  return markdownCode(showPath(path), maxTokens.path);
}

function timesOf(difference: ReportedDifference): string {
  return showsCount(difference) ? ` (${formatCount(difference.count)} times)` : '';
}

function locationsOf({ places }: ReportedDifference, style: Pick<TextStyle, 'showPath'>): readonly string[] {
  return [...new Set(places.flatMap(({ place }) => (place === null ? [] : formatLocation(place, style))))];
}
