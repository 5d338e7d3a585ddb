// The output of `diff` for a terminal, and as Markdown.

import { hasCountInMessage } from '../../report/differenceCount.ts';
import { formatCount } from '../../text/format.ts';
import { joinBlocks, markdownCode, markdownText } from '../output/markdownText.ts';
import { fitList } from '../output/tokenBudget.ts';
import { printable } from '../terminal/printable.ts';
import { formatLocation, indent, showPath, type TextStyle, wrap } from '../terminal/style.ts';
import type { DiffReport, ReportedDifference } from './diffReport.ts';

/** Keeps many swaps from hiding a finding. */
const maxOfKind = 10;
const maxOutputs = 5;
/** In Markdown, the lines of output must leave room for their cause. */
const maxTokens = { headline: 150, path: 90, output: 80, sentence: 350, list: 1400, missing: 220 };

export function diffLines(report: DiffReport, style: TextStyle): readonly string[] {
  const { colors, width } = style;
  const byKind = Map.groupBy(report.differences, ({ kind }) => kind);
  const causes = report.differences.filter((difference) => byKind.get(difference.kind)!.indexOf(difference) < maxOfKind);
  const shown = [...report.outputs.slice(0, maxOutputs), ...causes];
  const rest = report.omitted + report.outputs.length + report.differences.length - shown.length;
  const notes = [...(rest > 0 ? [`… and ${formatCount(rest)} more`] : []), ...report.missing];
  const fill = (text: string, margin = ''): readonly string[] => wrap(printable(text.replaceAll(/\s+/g, ' ')), width - margin.length);
  const entries = shown.flatMap((difference, at) => {
    const number = `${indent}${at + 1}. `;
    const margin = ' '.repeat(number.length);
    const lines = [...fill(difference.message + timesOf(difference), margin), ...locationsOf(difference, style).map(colors.dim)];
    return ['', ...lines.map((line, row) => (row === 0 ? number : margin) + line)];
  });
  return [
    ...fill(report.headline).map(colors.heading),
    ...Object.entries(report.traces).map(([run, path]) => colors.dim(`${indent}${run}: ${style.showPath(path)}`)),
    ...entries,
    ...notes.flatMap((note) => ['', ...fill(note)]),
  ];
}

/** At most 2,000 tokens. */
export function diffMarkdown({ headline, traces, outputs, differences, omitted, missing }: DiffReport): string {
  const listed = [...outputs.slice(0, maxOutputs), ...differences];
  const unlisted = omitted + outputs.length + differences.length - listed.length;
  const code = (path: string): string => markdownCode(showPath(path), maxTokens.path);
  const entryOf = (difference: ReportedDifference, at: number): string => {
    const sentence =
      markdownText(difference.message, difference.kind === 'output' ? maxTokens.output : maxTokens.sentence) + timesOf(difference);
    return [`${at + 1}.`, sentence, ...locationsOf(difference, { showPath }).map(code)].join(' ');
  };
  return joinBlocks(
    `### ${markdownText(headline, maxTokens.headline)}`,
    `A is ${code(traces.A)}, and B is ${code(traces.B)}.`,
    fitList(listed, maxTokens.list, entryOf, (rest) => `\n… and ${formatCount(rest + unlisted)} more`),
    markdownText(missing.join(' '), maxTokens.missing),
  );
}

function timesOf({ kind, count }: ReportedDifference): string {
  return count === 1 || hasCountInMessage(kind) ? '' : ` (${formatCount(count)} times)`;
}

function locationsOf({ places }: ReportedDifference, style: Pick<TextStyle, 'showPath'>): readonly string[] {
  return [...new Set(places.flatMap(({ place }) => (place === null ? [] : formatLocation(place, style))))];
}
