// The output of `diff` for a terminal, and as Markdown.

import { showsCount, titleOfDifferences, titleOfFolded } from '../../report/operationTable.ts';
import { formatCount } from '../../text/format.ts';
import { joinBlocks, markdownCode, markdownText } from '../output/markdownText.ts';
import { estimateTokens, fitList } from '../output/tokenBudget.ts';
import { printable } from '../terminal/printable.ts';
import { formatLocation, indent, showPath, type TextStyle, wrap } from '../terminal/style.ts';
import type { Diff, ReportedDifference } from './diffReport.ts';
import { operationLines, operationMarkdown } from './operationText.ts';

/** Keeps many swaps from hiding a finding. */
const maxOfKind = 10;
const maxOutputs = 5;
/** In Markdown, the lines of output must leave room for their cause. The table and the list share `body`. */
const maxTokens = { headline: 150, path: 90, output: 80, sentence: 350, body: 1300, missing: 220 };
/** The most that the table gets of `body`, if it comes first or last. */
const tableTokens = { first: 1000, last: 400 };

export function diffLines(diff: Diff, style: TextStyle): readonly string[] {
  const { report, comparison } = diff;
  const { colors } = style;
  const byKind = Map.groupBy(report.differences, ({ kind }) => kind);
  const causes = report.differences.filter((difference) => byKind.get(difference.kind)!.indexOf(difference) < maxOfKind);
  const { shown, leading, rest } = chooseDifferences(diff, causes);
  const entries = shown.map((difference, at) => entryLines(difference, at, style));
  const more = rest > 0 ? [`… and ${formatCount(rest)} more`] : [];
  const hasFollowing = leading < shown.length;

  const sections = [
    ...entries.slice(0, leading),
    hasFollowing ? [] : more,
    fill(summaryOf(diff), style).map(colors.heading),
    operationLines(comparison.operations, style),
    ...(hasFollowing ? [[colors.heading(`${titleOfDifferences(comparison)}:`)], ...entries.slice(leading), more] : []),
    ...[foldedNote(diff), ...report.missing].map((note) => fill(note, style)),
  ];
  return [
    ...fill(report.headline, style).map(colors.heading),
    ...Object.entries(report.traces).map(([run, path]) => colors.dim(`${indent}${run}: ${style.showPath(path)}`)),
    ...sections.flatMap((lines) => (lines.length === 0 ? [] : ['', ...lines])),
  ];
}

function entryLines(difference: ReportedDifference, at: number, style: TextStyle): readonly string[] {
  const number = `${indent}${at + 1}. `;
  const margin = ' '.repeat(number.length);
  const lines = [...fill(difference.message + timesOf(difference), style, margin), ...locationsOf(difference, style).map(style.colors.dim)];
  return lines.map((line, row) => (row === 0 ? number : margin) + line);
}

interface ChosenDifferences {
  readonly shown: readonly ReportedDifference[];
  /** So many of them come before the table. */
  readonly leading: number;
  readonly rest: number;
}

function chooseDifferences({ report, comparison }: Diff, causes: readonly ReportedDifference[]): ChosenDifferences {
  const all = [...report.outputs.filter(({ folded }) => !folded), ...report.differences];
  const outputs = all.filter(({ kind }) => kind === 'output');
  const shown = [...outputs.slice(0, maxOutputs), ...causes];
  const leading = all.slice(0, comparison.leading).filter((difference) => shown.includes(difference)).length;
  return { shown, leading, rest: report.omitted + all.length - shown.length };
}

/** Empty if it is the headline. */
function summaryOf({ comparison: { summary, headline } }: Diff): string {
  return summary === null || summary === headline ? '' : summary;
}

function foldedNote({ comparison: { folded } }: Diff): string {
  return folded.length === 0 ? '' : `${titleOfFolded(folded)}.`;
}

function fill(text: string, { width }: TextStyle, margin = ''): readonly string[] {
  return text === '' ? [] : wrap(printable(text.replaceAll(/\s+/g, ' ')), width - margin.length);
}

/** At most 2,000 tokens. */
export function diffMarkdown(diff: Diff): string {
  const { report, comparison } = diff;
  const { shown, leading, rest } = chooseDifferences(diff, report.differences);
  const hasFollowing = leading < shown.length;
  const table = operationMarkdown(comparison.operations, leading === 0 ? tableTokens.first : tableTokens.last);
  const middle = joinBlocks(
    markdownText(summaryOf(diff), maxTokens.headline),
    table,
    hasFollowing ? `${titleOfDifferences(comparison)}:` : '',
  );
  const room = maxTokens.body - estimateTokens(middle + foldedNote(diff));
  const before = listMarkdown(shown.slice(0, leading), room, hasFollowing ? 0 : rest);
  return joinBlocks(
    `### ${markdownText(report.headline, maxTokens.headline)}`,
    `A is ${pathCode(report.traces.A)}, and B is ${pathCode(report.traces.B)}.`,
    before,
    middle,
    listMarkdown(shown.slice(leading), room - estimateTokens(before), rest),
    foldedNote(diff),
    markdownText(report.missing.join(' '), maxTokens.missing),
  );
}

/** `unlisted`: the number of further differences. */
function listMarkdown(differences: readonly ReportedDifference[], tokens: number, unlisted: number): string {
  const entryOf = (difference: ReportedDifference, at: number): string => {
    const sentence =
      markdownText(difference.message, difference.kind === 'output' ? maxTokens.output : maxTokens.sentence) + timesOf(difference);
    return [`${at + 1}.`, sentence, ...locationsOf(difference, { showPath }).map(pathCode)].join(' ');
  };
  return fitList(differences, tokens, entryOf, (rest) => `\n… and ${formatCount(rest + unlisted)} more`);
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
