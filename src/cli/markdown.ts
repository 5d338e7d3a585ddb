// Findings as GitHub-flavored Markdown, for example for the job summary of a CI run.

import { baseName, type SourceLocation } from '../model/sourceLocation.ts';
import type { TraceHeader } from '../model/trace.ts';
import { formatDuration } from '../text/format.ts';
import { type CheckReport, withoutFindings } from './checkReport.ts';
import { longestSteps } from './checkText.ts';
import { printable } from './printable.ts';
import { formatLocation, type TextStyle } from './style.ts';

const maxSteps = 20;

export function checkMarkdown(report: CheckReport, { command }: TraceHeader, style: Pick<TextStyle, 'showPath'>): string {
  const { outcome, findings, criticalPath, missing } = report;
  const placeOf = (place: SourceLocation | null): string => codeOf(formatLocation(place, style));
  const findingRows = findings.map(({ severity, message, suggestion, place }) => [
    severity,
    suggestion === null ? escapeMarkdown(message) : `${escapeMarkdown(message)}<br>${escapeMarkdown(suggestion)}`,
    placeOf(place),
  ]);
  const stepRows = longestSteps(criticalPath, maxSteps).map(({ ns, what, name, place }) => [
    formatDuration(ns),
    what,
    escapeMarkdown(name),
    placeOf(place),
  ]);
  return [
    `### ${escapeMarkdown(command.map(baseName).join(' '))}`,
    escapeMarkdown(outcome),
    findings.length === 0 ? `${withoutFindings(report)}.` : tableOf(['Severity', 'Finding', 'Place'], findingRows),
    ...missing.map((text) => `Missing from the trace: ${escapeMarkdown(text)}`),
    ...(stepRows.length === 0
      ? []
      : ['<details><summary>Critical path</summary>', tableOf(['Time', 'Step', 'Code', 'Place'], stepRows), '</details>']),
  ].join('\n\n');
}

function tableOf(titles: readonly string[], rows: readonly (readonly string[])[]): string {
  return [titles, titles.map(() => '---'), ...rows].map((cells) => `| ${cells.join(' | ')} |`).join('\n');
}

/** A trace is untrusted: its names must not become links, images or HTML. */
function escapeMarkdown(text: string): string {
  return printable(text.replaceAll(/\s+/g, ' '))
    .replaceAll(/[\\`*_{}[\]<>#+!|~&]/g, '\\$&')
    .replaceAll('://', '&#58;//')
    .replaceAll(/www\./gi, (start) => `${start.slice(0, -1)}&#46;`);
}

/** Code spans can't contain backticks, and tables no vertical bars. */
function codeOf(text: string): string {
  return text === '' ? '' : `\`${text.replaceAll(/[`|]/g, '\ufffd')}\``;
}
